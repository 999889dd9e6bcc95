# Runs the steps of a stage, and reports their results. A failed step ends nothing: the report decides.

# Runs the function of a stage, and fails if its report does.
run_stage() {
  reports=$PWD/target/ci/$1
  rm -rf "$reports"
  mkdir -p "$reports"
  "stage_$1"
  heading "Report of the stage $1"
  java client/src/test/java/io/rollcall/ci/StageReport.java "$reports" .ci/allowed-skips | tee "$reports/report.txt"
}

heading() { printf '\n==== %s (after %d min)\n' "$1" $((SECONDS / 60)); }

# step NAME COMMAND...: runs the command in a subshell, and records its exit code and its time.
step() {
  local step_name=$1 start=$SECONDS
  heading "$step_name"
  # In a condition, such as before ||, Bash would ignore the subshell's -e.
  set +e
  (
    set -e
    "${@:2}"
  )
  echo "$step_name $? $((SECONDS - start))" >> "$reports/steps"
  set -e
}

# Ends a step that this machine cannot run. StageReport knows the exit code.
skip() {
  echo "Skipped: $1"
  exit 77
}

# Gives each step its own folder of test reports.
mvn() { command mvn "$@" "-Dtest.reports=$reports/$step_name"; }

# Starts steps in the background. They get the processor time that the other steps leave.
begin() {
  {
    renice -n 5 -p "$BASHPID" > /dev/null
    "$@"
  } > "$reports/background.log" 2>&1 &
}

# Waits for the steps in the background, and prints their output.
finish() {
  local status=0
  wait $! || status=$?
  cat "$reports/background.log"
  return "$status"
}
