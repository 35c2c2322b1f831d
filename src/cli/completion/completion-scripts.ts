/** Completion scripts for shells. They call `quorate complete` for suggestions. */
export const SHELLS = ['bash', 'zsh', 'fish'] as const;
export type Shell = (typeof SHELLS)[number];

/** The output that makes the shell suggest file names. */
export const FILES = ':files';

export const COMPLETION_SCRIPTS: Readonly<Record<Shell, string>> = {
  bash: `_quorate() {
  local reply value
  COMPREPLY=()
  reply=$("$1" complete -- "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null) || return
  if [[ $reply == '${FILES}' ]]; then
    # The Bash 3.2 of macOS has no compopt.
    compopt -o default 2>/dev/null ||
      while IFS= read -r value; do COMPREPLY+=("$value"); done <<<"$(compgen -f -- "\${COMP_WORDS[COMP_CWORD]}")"
  elif [[ -n $reply ]]; then
    while IFS=$'\\t' read -r value _; do COMPREPLY+=("$value"); done <<<"$reply"
  fi
}
complete -F _quorate quorate
`,
  zsh: `#compdef quorate
_quorate() {
  local reply line
  local -a suggestions
  reply=$("\${words[1]}" complete -- "\${(@)words[2,CURRENT]}" 2>/dev/null) || return 1
  if [[ $reply == '${FILES}' ]]; then
    compset -P 1 '--*='
    _files
    return
  fi
  for line in "\${(@f)reply}"; do
    [[ -n $line ]] && suggestions+=("\${\${line%%$'\\t'*}//:/\\\\:}:\${line#*$'\\t'}")
  done
  _describe quorate suggestions
}
if [[ \${funcstack[1]} == _quorate ]]; then _quorate "$@"; else compdef _quorate quorate; fi
`,
  fish: `function __quorate_complete
  set -l words (commandline -opc)
  set -l typed (commandline -ct)
  set -l program $words[1]
  set -e words[1]
  set -l reply ($program complete -- $words "$typed" 2>/dev/null)
  if test "$reply" = '${FILES}'
    __fish_complete_path "$typed"
  else
    printf '%s\\n' $reply
  end
end
complete -c quorate -f -a '(__quorate_complete)'
`,
};
