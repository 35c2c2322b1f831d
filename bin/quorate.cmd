@rem Without this variable, Windows looks for node in the current folder before it looks on the PATH.
@setlocal
@set NoDefaultCurrentDirectoryInExePath=1
@node --v8-pool-size=0 "%~dp0quorate" %*
