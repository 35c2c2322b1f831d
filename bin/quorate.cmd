@node --v8-pool-size=0 "%~dp0quorate" %*
