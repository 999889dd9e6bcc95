package io.rollcall.server.cli;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Completion for bash and zsh. Both run the same function, in the syntax that they share. */
final class ShellCompletion {
    private static final String BASH =
            """
            _rollcall() {
              local candidates
              _rollcall_candidates "$2" "${COMP_WORDS[@]:1:COMP_CWORD-1}"
              COMPREPLY=($(compgen -W "${candidates[*]}" -- "$2"))
            }
            complete -o default -F _rollcall rollcall
            """;

    private static final String ZSH =
            """
            _rollcall() {
              local -a candidates
              _rollcall_candidates "${words[CURRENT]}" "${(@)words[2,CURRENT-1]}"
              if (( ${#candidates} )); then compadd -a candidates; else _files; fi
            }
            compdef _rollcall rollcall
            """;

    private ShellCompletion() {}

    static String bash(List<CompletedCommand> commands) {
        return candidates(commands) + BASH;
    }

    static String zsh(List<CompletedCommand> commands) {
        return candidates(commands) + ZSH;
    }

    private static String candidates(List<CompletedCommand> commands) {
        Set<String> withValue = new TreeSet<>();
        StringBuilder cases = new StringBuilder();
        for (CompletedCommand command : commands) {
            Set<String> options = new TreeSet<>();
            command.options().forEach(option -> {
                options.add(CompletedCommand.name(option));
                if (CompletedCommand.takesValue(option)) {
                    withValue.add(CompletedCommand.name(option));
                }
            });
            cases.append("    '" + path(command) + "')\n      candidates=(" + join(" ", command.words())
                    + ")\n      flags=(" + join(" ", options) + ") ;;\n");
        }
        String paths = commands.stream()
                .map(ShellCompletion::path)
                .filter(path -> !path.isEmpty())
                .collect(Collectors.joining("|"));
        return """
                # Sets candidates to the words that may stand in place of $1, behind the other arguments. None: a file name.
                _rollcall_candidates() {
                  local current="$1" at='' before='' word flags
                  candidates=()
                  shift
                  for word in "$@"; do
                    case "$word" in --) return ;; esac
                    case "$at/$word" in %s) at="$at/$word" ;; esac
                    before="$word"
                  done
                  case "$before" in %s) return ;; esac
                  case "$at" in
                %s  esac
                  case "$current" in -*) candidates=("${flags[@]}") ;; esac
                  if [ ${#candidates[@]} -eq 0 ]; then candidates=("${flags[@]}"); fi
                }

                """
                .formatted(paths, join("|", withValue), cases);
    }

    private static String path(CompletedCommand command) {
        return command.path().stream().map(name -> "/" + name).collect(Collectors.joining());
    }

    private static String join(String separator, Collection<String> words) {
        return String.join(separator, words);
    }
}
