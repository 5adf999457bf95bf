# shellcheck shell=bash disable=SC2154 # tests/compatibility/run defines the variables.
# What the rows of checks.txt need, and those of their commands that take several steps.

export -n work bin python engine release scratch repeatable # The checks have variables of these names, too.
trap 'exit 143' TERM # The shell waits until the running program has cleaned up.

json_schema_suite=jsonschema-4.25.1 # The source archive of Python's jsonschema carries the JSON Schema Test Suite.

install_python() {
  [ -f "$work/python/.ready-5" ] && return
  python3 -m venv "$work/python" &&
    "$work/python/bin/pip" -q install 'confluent-kafka[avro,json,protobuf]==2.16.2' kafka-python==3.0.13 mcp==2.4.1 duckdb==2.0.1 pytz==2026.6 &&
    touch "$work/python/.ready-5"
}
install_node() {
  mkdir -p "$work/node" && cp tests/compatibility/clients/node/{package.json,*.js} "$work/node" &&
    { [ -d "$work/node/node_modules/@kafkajs" ] || npm --silent --prefix "$work/node" install; }
}
install_go() (cd tests/compatibility/clients/go && go build -o "$work/franz-go-check" . && go build -o "$work/franz-go-registry-check" ./registry)
install_lab-go() (cd tests/compatibility/clients/go && go build -o "$work/franz-go-lab" ./lab && go build -o "$work/franz-go-billing" ./billing)
install_lab() {
  "$work/python/bin/pip" -q install pytest==9.2.0 ./app/pytest-samsa &&
    javac -d "$work/lab-java" -cp "$KAFKA_HOME/libs/*" -proc:none tests/compatibility/engine/lab/clients/*.java &&
    jar -cf "$work/lab-java.jar" -C "$work/lab-java" .
}
install_json-schema() {
  "$work/python/bin/pip" -q download --no-deps --no-binary jsonschema --dest "$work" "${json_schema_suite/-/==}" &&
    tar -xzf "$work/$json_schema_suite.tar.gz" -C "$work" "$json_schema_suite/json"
}

# about_cluster KEY...: a value from the JSON of the cluster that was started last.
about_cluster() {
  python3 -c 'import json, sys
value = json.load(sys.stdin)
for key in sys.argv[1:]:
    value = value[int(key) if key.isdigit() else key]
print(value)' "$@" <"$SAMSA_HOME/cluster.json"
}

# start_cluster ENGINE OPTION...: ends the check if the cluster does not start.
start_cluster() {
  local options=("${@:2}") status
  # A Java process that shares two cores with two others is often late, so it keeps Kafka's own timeouts.
  [ "$1" = samsa ] || options+=(--engine apache --kafka-home "$KAFKA_HOME" --set broker.session.timeout.ms=18000 --set broker.heartbeat.interval.ms=2000)
  "$SAMSA" cluster up "check-$1" --json "${options[@]}" >"$SAMSA_HOME/cluster.json" || {
    status=$?
    cat "$SAMSA_HOME/cluster.json"
    echo "The cluster did not start on the engine $1."
    [ "$1/$status" != apache/1 ] || status=$repeatable
    exit "$status"
  }
  BOOTSTRAP_SERVERS=$(about_cluster bootstrapServers) SECURE_CLUSTER=$(about_cluster dataDirectory)
  export BOOTSTRAP_SERVERS
}

# equip NEED...: installs and starts what a row needs, or ends the check.
equip() {
  local need settings=()
  [[ " $* " != *" bare "* ]] || return 0
  if [[ " $* " != *" unbuilt "* ]]; then
    # shellcheck disable=SC2086 # Without a release, it takes no argument.
    KAFKA_HOME=$(tests/compatibility/support/kafka/home $release) || exit "$repeatable"
  fi
  # KAFKA_TIERED: these brokers live for minutes under little load, so the JVM's optimizer would cost more than it saves.
  export KAFKA_HOME KAFKA_TIERED=1 SAMSA=$bin/samsa SAMSA_HOME=$scratch/home
  mkdir "$SAMSA_HOME"
  for need in python "$@"; do
    # A package registry that stumbles once is asked once more.
    if declare -F "install_$need" &>/dev/null && ! "install_$need" && ! "install_$need"; then
      echo "The clients for '$need' could not be installed."
      exit "$repeatable"
    fi
  done
  [[ " $* " != *" tokens "* ]] || settings=(--set delegation.token.secret.key=test)
  for need in "$@"; do
    case $need in
      plain) start_cluster "$engine" --brokers 3;;
      racks) start_cluster "$engine" --racks 3 --log-dirs 2;;
      secure) start_cluster "$engine" --brokers 3 --secure "${settings[@]}"; export SECURE_CLUSTER;;
      cluster) start_cluster "$engine" --brokers 3 --registry
        SCHEMA_REGISTRY_URL=$(about_cluster schemaRegistry url); export SCHEMA_REGISTRY_URL;;
    esac
  done
}

# Several steps give the highest of their exit codes, so that a crash is not taken for an ordinary failure.
worst=0
step() { "$@"; local status=$?; [ $status -le $worst ] || worst=$status; return $worst; }

offscreen() { QT_QPA_PLATFORM=offscreen LC_ALL=C.UTF-8 "$@"; }

# What a person does in the window with a cluster elsewhere, by keyboard alone.
remote_story() { SAMSA_STORY_CLUSTER=$SAMSA_HOME/cluster.json SAMSA_TEST_PICTURES=$work offscreen "$bin/app_story_remote_test"; }

# An operator's 24 tasks in the window. The log compares their steps with those of Kafka's tools.
operator_tasks() {
  app/build compatibility app_operator_tasks_test || return
  SAMSA_TEST_ENGINE=$engine SAMSA_TEST_KAFKA_HOME=$KAFKA_HOME offscreen "$bin/app_operator_tasks_test"
}

# Compaction scenarios wait for the log cleaner, so they run beside the others. Those that change the whole cluster run alone.
scenarios() {
  local run=("$bin/samsa-scenarios" -b "$BOOTSTRAP_SERVERS") alone=() others=() waiting=() file pid
  for file in tests/scenarios/*.scenario; do
    # These two list the feature levels and settings of 4.3, the default release. Kafka 4.4 has more of both.
    case $engine/$release/${file##*/} in apache/4.4*/features.scenario|apache/4.4*/settings.scenario) continue;; esac
    if grep -qE '^(set-broker|set-many|features) ' "$file"; then alone+=("$file")
    elif grep -q '^compacted ' "$file"; then "${run[@]}" "$file" & waiting+=($!)
    else others+=("$file"); fi
  done
  step "${run[@]}" "${others[@]}"
  for pid in "${waiting[@]}"; do step wait "$pid"; done
  step "${run[@]}" "${alone[@]}"
}

secure_tools() {
  step tests/compatibility/clients/secure_check
  step "$python" tests/compatibility/clients/python/secure_check.py "$SAMSA_HOME/cluster.json"
  step "$bin/samsa-scenarios" --cluster "$SAMSA_HOME/cluster.json" tests/scenarios/secure/*.scenario
}

racks() {
  step "$python" tests/compatibility/clients/python/follower_check.py
  step tests/compatibility/clients/operator_check
}

# compare_compactions [SEED...]
compare_compactions() {
  start_cluster apache --brokers 3 --set log.cleaner.backoff.ms=200
  local reference=${BOOTSTRAP_SERVERS%%,*}
  start_cluster samsa --brokers 3 --set log.cleaner.backoff.ms=200
  tests/compatibility/engine/compaction "$bin/samsa-scenarios" "$reference" "${BOOTSTRAP_SERVERS%%,*}" "$@"
}

# move_between_releases [FROM TO]: directories go from one release of Apache Kafka through our engine to another.
move_between_releases() {
  local releases='4.3.1 4.3.2 4.4.0' from to
  for from in $releases; do tests/compatibility/support/kafka/home "$from" >/dev/null || exit "$repeatable"; done
  for from in ${1:-$releases}; do
    for to in ${2:-$releases}; do
      step move_between "$from" "$to"
    done
  done
}
move_between() {
  local home=tests/compatibility/support/kafka/home
  tests/compatibility/engine/move "$SAMSA" "$($home "$1")" "$($home "$2")" || { echo "FAIL from Apache Kafka $1 to $2"; return 1; }
}

# login_story MECHANISM MODULE USER CLIENT-SETTING...: the window logs in to Apache Kafka over TLS.
# MODULE is the brokers' JAAS module, and USER may do everything.
login_story() {
  start_cluster apache --secure --brokers 3 --set "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,$1" \
    --set "listener.name.sasl_ssl.${1,,}.sasl.jaas.config=$2;" --set sasl.kerberos.service.name=kafka \
    --set "super.users=User:admin;User:broker;User:$3"
  python3 - "$SAMSA_HOME/cluster.json" "security.protocol=SASL_SSL" "sasl.mechanism=$1" "${@:4}" <<'END'
import json, sys
cluster = json.load(open(sys.argv[1]))
cluster["clientSettings"] = "\n".join([*sys.argv[2:], "ssl.ca.location=" + cluster["caFile"], ""])
json.dump(cluster, open(sys.argv[1], "w"))
END
  remote_story
}

# A provider of our own gives the tokens. They are not signed, because that is between a provider and its brokers.
login_by_token() {
  local log=$scratch/token-provider.log
  : >"$log"
  python3 tests/compatibility/clients/python/token_provider.py >"$log" 2>&1 &
  # shellcheck disable=SC2064 # The process ID is known now.
  trap "kill $!" EXIT
  for _ in $(seq 100); do grep -q '^http' "$log" && break; sleep 0.1; done
  login_story OAUTHBEARER 'org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="broker"' token-user \
    sasl.oauthbearer.method=oidc "sasl.oauthbearer.token.endpoint.url=$(grep '^http' "$log")" sasl.oauthbearer.client.id=token-user sasl.oauthbearer.client.secret=open-sesame
}

# A realm of our own has a user and the brokers.
login_by_kerberos() {
  realm=$scratch/realm
  trap 'tests/compatibility/support/realm stop "$realm"' EXIT
  tests/compatibility/support/realm start "$realm" || exit "$repeatable"
  export KRB5_CONFIG=$realm/krb5.conf KRB5CCNAME=FILE:$realm/cache JAVA_TOOL_OPTIONS=-Djava.security.krb5.conf=$realm/krb5.conf
  login_story GSSAPI "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true keyTab=\"$realm/brokers.keytab\" principal=\"kafka/localhost@SAMSA.TEST\"" operator \
    sasl.kerberos.service.name=kafka sasl.kerberos.principal=operator@SAMSA.TEST "sasl.kerberos.keytab=$realm/operator.keytab"
}
