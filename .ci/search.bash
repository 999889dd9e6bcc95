# Runs the random tests with new seeds: .ci/run search MINUTES [NAME...]. docs/internals/testing.md describes the output.

# A name, the property for the number of seeds, the seeds of one batch, and Maven's arguments. Small batches report
# failures early. Without a property, a batch counts as one seed.
searches() {
  local others
  others=$(grep -rlE 'Repetitions\.(seeds|firstSeed)\(' {client,replication,raft,server}/src/test |
    sed -E 's|.*/(.*)\.java|\1|' | sort | paste -sd,)
  cat << END
faults seeds 3 test -pl server -am -Dtest=AllReadersTest#*fault
sequences seeds 4 test -pl server -am -Dtest=AllReadersTest#*seeded*
simulator seeds 100 test -pl replication -am -Dtest=SimulatorTest#*under_random_faults
mixed mixed.seeds 50 test -pl replication -am -Dtest=MixedSimulatorTest#both_kinds*
eureka-model seeds 20 test -pl server -am -Dtest=RandomWalkTest#random_histories*
watchers walks 10 test -Psystem -pl server -am -Dtest=WatchAcrossNodesTest#a_watcher_always*
histories histories 3 test -Psystem -pl raft -am -Dtest=HistoriesTest#every_history*
kills - 1 test -Psystem -pl raft -am -Dtest=KillsTest
processes - 1 verify -Psystem -Dlong -pl server -am -Dtest=none -Dit.test=PersistentKillsIT,SmallHeapIT
others - 1 test -pl server -am -DexcludedGroups= -Dtest=$others
END
}

search() {
  local minutes=${1:-} logs=target/ci/search rows=() row name turn=0
  local -A passed=() failed=()
  if [[ ! $minutes =~ ^[1-9][0-9]*$ ]]; then
    echo "Usage: .ci/run search MINUTES [NAME...]" >&2
    return 2
  fi
  for name in "${@:2}"; do
    row=$(searches | awk -v name="$name" '$1 == name')
    if [ -z "$row" ]; then
      echo "There is no search $name. Choose from: $(searches | cut -d' ' -f1 | paste -sd' ')" >&2
      return 2
    fi
    rows+=("$row")
  done
  ((${#rows[@]} > 0)) || mapfile -t rows < <(searches)

  rm -rf "$logs"
  mkdir -p "$logs"
  # A compile error must not look like a failing seed.
  command mvn -q test -pl server -am -Dtest=none
  local end=$((SECONDS + minutes * 60))
  while ((SECONDS < end)); do
    search_batch "${rows[turn++ % ${#rows[@]}]}"
  done

  printf '\n%-14s %14s %14s\n' search 'passed seeds' 'failed batches'
  for name in $(printf '%s\n' "${rows[@]%% *}" | awk '!seen[$0]++'); do
    printf '%-14s %14d %14d\n' "$name" "${passed[$name]:-0}" "${failed[$name]:-0}"
  done
  ((${#failed[@]} == 0))
}

# Runs one batch of a row, and counts it in the caller's `passed` or `failed`. No seed of a failed batch counts as passed.
search_batch() {
  local words seed=$((RANDOM * 32768 + RANDOM))
  read -ra words <<< "$1"
  local name=${words[0]} property=${words[1]} count=${words[2]} arguments=("${words[@]:3}" "-Dseed=$seed")
  local log=$logs/$name-$seed.log
  [ "$property" = - ] || arguments+=("-D$property=$count")
  if command mvn -B "${arguments[@]}" > "$log" 2>&1 && ran_tests "$log"; then
    passed[$name]=$((${passed[$name]:-0} + count))
    echo "$name: $count from seed $seed passed"
    rm "$log"
  else
    failed[$name]=$((${failed[$name]:-0} + 1))
    echo "FAILED: $name from seed $seed. The output is in $log"
    grep -E '^\[ERROR\]   [A-Za-z]' "$log" | cut -c1-300 || true
    # Some tests print a shorter way to repeat their failure.
    grep '^replay: ' "$log" | sort -u || echo "replay: mvn ${arguments[*]@Q}"
  fi
}

# Maven also succeeds if the tags exclude each test that -Dtest names.
ran_tests() {
  if ! grep -q 'Tests run: [1-9]' "$1"; then
    echo '[ERROR]   No test has run. A system test needs -Psystem in its row of .ci/search.bash.' >> "$1"
    return 1
  fi
}
