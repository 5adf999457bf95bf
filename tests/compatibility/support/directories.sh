# For graduate and the moves: the same directories under our engine and under Apache Kafka, and what both are asked. Sourced with $samsa, $kafka (a Kafka
# home) and $SAMSA_HOME set.
pids=()
cleanup() {
  local pid
  "$samsa" cluster down --all >/dev/null 2>&1 || true
  for pid in "${pids[@]+"${pids[@]}"}"; do kill -9 "$pid" 2>/dev/null || true; done
  if [ -n "${KEEP:-}" ]; then echo "kept: $SAMSA_HOME"; else rm -rf "$SAMSA_HOME"; fi
}
trap cleanup EXIT
ok() { echo "ok   $1"; }
fail() { echo "FAIL $1"; [ -n "${2:-}" ] && tail -n 40 <<<"$2"; exit 1; }
field() { python3 -c 'import json,sys; d=json.load(sys.stdin); print(eval(sys.argv[1],{"d":d}))' "$1"; }
# What a start leaves to do (elections, groups that load) is waited for: looks until the command succeeds, for at most five minutes.
within() { local fact=$1 until=$((SECONDS + 300)); shift; until "$@"; do alive "$fact"; [ $SECONDS -lt $until ] || fail "$fact" "${seen:-}"; sleep 0.2; done; ok "$fact"; }
# A node of Apache Kafka that ends by itself is a failure, whatever the others still serve.
alive() { local pid; for pid in "${pids[@]+"${pids[@]}"}"; do kill -0 "$pid" 2>/dev/null || fail "$1: a node of Apache Kafka ended by itself" "$(kafka_logs)"; done; }
kafka_logs() { local log; for log in "$data"/node-*/kafka.log; do echo "== $log"; grep -v 'could not be established' "$log" | tail -n 25 | cut -c1-400; done; }
our_logs() { local log; for log in "$data"/node-*/broker.log; do echo "== $log"; tail -n 15 "$log" | cut -c1-400; done; }

# --- what both engines are asked -------------------------------------------------------------------------------------
produce() { seq 1 "$2" | sed "s/.*/key-&:$1 &/" | kcat -q -P -b "$servers" -t graduate -K: -z "${3:-none}" -X acks=all -X enable.idempotence=true; } # WHO COUNT [CODEC]
serves() { # WHO COUNT: exactly these records, each once
  seen=$(timeout 90 kcat -q -C -b "$servers" -t graduate -o beginning -e -f '%k=%s\n' 2>/dev/null | grep "=$1 " | sort | sha256sum) || true
  [ "$seen" = "$(seq 1 "$2" | sed "s/.*/key-&=$1 &/" | sort | sha256sum)" ]
}
consume() { seen=$(timeout 120 kcat -q -b "$servers" -X auto.offset.reset=earliest -G "$1" -c "$2" graduate 2>&1 | wc -l); [ "$seen" -ge "$2" ]; } # GROUP COUNT
consume_modern() { # GROUP COUNT: with the consumer protocol
  seen=$("$kafka/bin/kafka-console-consumer.sh" --bootstrap-server "$servers" --topic graduate --group "$1" \
    --command-property group.protocol=consumer --from-beginning --max-messages "$2" --timeout-ms 120000 2>&1) || true
  grep -q "total of $2 messages" <<<"$seen"
}
is_modern() { # GROUP
  seen=$("$kafka/bin/kafka-consumer-groups.sh" --bootstrap-server "$servers" --list --type consumer 2>&1) || true
  grep -q "^$1 " <<<"$seen"
}
share_from_start() { # GROUP
  seen=$("$kafka/bin/kafka-configs.sh" --bootstrap-server "$servers" --alter --entity-type groups --entity-name "$1" \
    --add-config share.auto.offset.reset=earliest 2>&1)
}
share_consume() { # GROUP WHO COUNT: the share group gets exactly these records, and none that it has accepted before
  seen=$("$kafka/bin/kafka-run-class.sh" org.apache.kafka.tools.consumer.ConsoleShareConsumer \
    --bootstrap-server "$servers" --topic graduate --group "$1" --max-messages "$3" --timeout-ms 120000 2>&1) || true
  [ "$(grep "^$2 [0-9]*$" <<<"$seen" | sort -u | wc -l)" = "$3" ] || fail "a share group gets the records of $2, and no others" "$seen"
  ok "a share group gets the records of $2, and no others"
}
committed() { # GROUP SUM
  seen=$("$kafka/bin/kafka-consumer-groups.sh" --bootstrap-server "$servers" --timeout 60000 --describe --group "$1" 2>&1) || true
  [ "$(awk '$2=="graduate" {sum+=$4} END {print sum+0}' <<<"$seen")" = "$2" ]
}
configured() { seen=$("$kafka/bin/kafka-configs.sh" --bootstrap-server "$servers" --describe --entity-type topics --entity-name graduate 2>&1) || true; grep -q "$1" <<<"$seen"; }
transact() { # COUNT: in transactions, committed; ends first what its predecessor left open
  seen=$("$kafka/bin/kafka-producer-perf-test.sh" --producer-props "bootstrap.servers=$servers" --topic graduate-tx --num-records "$1" --record-size 50 --throughput 2000 --transactional-id graduate-tx \
    --transaction-duration-ms 100 2>&1) || fail "a transactional producer is served" "$seen"
  ok "a transactional producer is served"
}
abandon() { # leaves a transaction open
  "$kafka/bin/kafka-producer-perf-test.sh" --producer-props "bootstrap.servers=$servers" --topic graduate-tx --num-records 100000 --record-size 50 --throughput 100 --transactional-id graduate-tx \
    --transaction-duration-ms 600000 >/dev/null 2>&1 &
  local pid=$!
  within "a transaction is open" transaction Ongoing
  kill -9 "$pid"; wait "$pid" 2>/dev/null || true
}
transaction() { seen=$("$kafka/bin/kafka-transactions.sh" --bootstrap-server "$servers" describe --transactional-id graduate-tx 2>&1) || true; grep -q "$1" <<<"$seen"; } # STATE
stable() { # COUNT: what readers of committed messages see
  seen=$(timeout 90 kcat -q -C -b "$servers" -t graduate-tx -X isolation.level=read_committed -o beginning -e -f '%o\n' 2>/dev/null | wc -l) || true
  [ "$seen" = "$1" ]
}
all_brokers() { seen=$(kcat -q -L -b "$servers" 2>&1) || true; grep -q " $brokers brokers" <<<"$seen"; }
in_sync() { seen=$("$kafka/bin/kafka-topics.sh" --bootstrap-server "$servers" --describe --under-replicated-partitions 2>&1) && [ -z "$seen" ]; }
no_stray() { seen=$(find "$data" -name '*-stray'); [ -z "$seen" ] || fail "no partition is stray" "$seen"; ok "no partition is stray"; }

# --- the engines, on the same directories --------------------------------------------------------------------------------
ours_up() { "$samsa" cluster up "$name" >/dev/null || fail "our cluster starts on these directories" "$(our_logs)"; }
ours_down() { "$samsa" cluster down "$name" >/dev/null || fail "our cluster stops" "$(our_logs)"; }
# The properties are ours, with patience for a slow machine and a metadata log that is cut behind small snapshots. All three end at once: the last
# would wait five minutes for a controller that lets it go, and the quorum is gone by then.
kafka_up() {
  local properties
  for properties in "$data"/node-*/broker.properties; do
    { cat "$properties"; printf '%s\n' broker.session.timeout.ms=18000 broker.heartbeat.interval.ms=2000 initial.broker.registration.timeout.ms=240000 \
        controller.quorum.election.timeout.ms=5000 controller.quorum.fetch.timeout.ms=10000 controller.quorum.request.timeout.ms=8000 \
        metadata.log.max.record.bytes.between.snapshots=4000 metadata.max.retention.bytes=1000 internal.metadata.log.segment.bytes=32768 \
        controlled.shutdown.enable=false; } \
      | awk -F= '!/^#/ {v[$1]=$0} END {for (k in v) print v[k]}' >"${properties%/*}/kafka.properties"
    # The log cleaner alone takes half of the 256 MB that the tools get.
    KAFKA_HEAP_OPTS=-Xmx512m "$kafka/bin/kafka-server-start.sh" "${properties%/*}/kafka.properties" >"${properties%/*}/kafka.log" 2>&1 &
    pids+=($!)
  done
}
kafka_down() {
  local pid status until=$((SECONDS + 180))
  alive "before the stop"
  for pid in "${pids[@]}"; do kill -TERM "$pid"; done
  for pid in "${pids[@]}"; do
    while kill -0 "$pid" 2>/dev/null; do [ $SECONDS -lt $until ] || fail "Apache Kafka stops" "$(kafka_logs)"; read -rt 0.2 <> <(:) || true; done
    status=0; wait "$pid" || status=$?
    [ "$status" = 143 ] || [ "$status" = 0 ] || fail "a node of Apache Kafka ended with $status while it stopped" "$(kafka_logs)"
  done
  pids=()
}
plan() { # NAME [BROKERS]: a cluster of ours, up; sets name, brokers, servers, data, node
  name=$1 brokers=${2:-3}
  "$samsa" cluster up "$name" --brokers "$brokers" ${port:+--port "$port"} --set metadata.log.max.record.bytes.between.snapshots=4000 \
    --set metadata.max.retention.bytes=1000 >/dev/null
  local status; status=$("$samsa" cluster status "$name" --json)
  servers=$(field 'd["bootstrapServers"]' <<<"$status")
  data=$(field 'd["dataDirectory"]' <<<"$status")
  node=$(field 'd["nodes"][0]["logDirectory"]' <<<"$status")
}
kafka_formats() { # [OPTION...]: anew, by kafka-storage.sh of $kafka
  local id each
  id=$(grep -h '^cluster.id=' "$node/meta.properties" | cut -d= -f2)
  for each in "$data"/node-*; do
    rm -rf "$each/data"
    "$kafka/bin/kafka-storage.sh" format -t "$id" -c "$each/broker.properties" "$@" >"$each/format.log" 2>&1 || fail "Apache Kafka formats" "$(cat "$each/format.log")"
  done
}
