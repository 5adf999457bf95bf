# shellcheck shell=bash disable=SC2154 # tests/compatibility/delivery/emulated reads this file, and defines the variables.
# What only the build for Windows is checked for. All of it runs from the zip, in a folder with non-Latin letters.

clients=tests/compatibility/clients/python

unpack_zip() {
  local zip
  zip=$(app/install/make_zip "$build") && mkdir "$scratch/Programme 程序" && (cd "$scratch/Programme 程序" && cmake -E tar xf "$zip") || exit 1
  unpacked=$(echo "$scratch/Programme 程序"/*)
  printf '#!/bin/sh\nexec wine "%s" "$@"\n' "$unpacked/samsa.exe" >"$foreign"
  chmod +x "$foreign"
}

one_spelling() { grep 'only by case' <("$foreign" cluster up TRAVEL 2>&1); }

# Qt does not show access lists, so the engine's own test cannot check this. Wine turns ours into the mode 750, and
# gives a folder without one 755.
folder_has_access_list() {
  local folder=$SAMSA_HOME/clusters/client
  [ "$(stat -c %a "$folder" "$folder/node-1")" = $'750\n750' ]
}

count_brokers() { pgrep -c -f '程序.*samsa-broke[r]'; }

no_broker_outlives_samsa() {
  local serving
  [ "$(count_brokers)" = 0 ] || return 1
  coproc "$foreign" cluster serve
  serving=$COPROC_PID
  read -r -t 60 -u "${COPROC[0]}" && [ "$(count_brokers)" = 3 ] && kill -9 "$serving" || return 1
  for _ in {1..100}; do [ "$(count_brokers)" != 0 ] || return 0; sleep 0.2; done
  return 1
}

# Our own client reads through the proxy, and librdkafka writes through it.
through_a_proxy() {
  local port proxy status=0
  port=$("$python" -c 'import socket; print(socket.create_server(("127.0.0.1", 0)).getsockname()[1])')
  microsocks -i 127.0.0.1 -p "$port" >"$scratch/proxy.log" 2>&1 & proxy=$!
  printf 'bootstrap.servers=%s\nsamsa.proxy=socks5://127.0.0.1:%s\n' "$BOOTSTRAP_SERVERS" "$port" >"$scratch/proxy.properties"
  "$foreign" topic create far -F "$scratch/proxy.properties" --yes &&
    seq -f '{"value": "%g"}' 50000 | "$foreign" import - -t far -F "$scratch/proxy.properties" --yes &&
    [ "$("$foreign" search -q -t far -F "$scratch/proxy.properties" --committed --regex . --count)" = 50000 ] &&
    "$foreign" sql 'select sum(value) from far' -F "$scratch/proxy.properties" | tr -d , | grep 1250025000 &&
    grep -q 'connected to' "$scratch/proxy.log" || status=1
  kill "$proxy"
  return $status
}

# The cluster's CA is trusted only while it is in the certificate store. Our client, librdkafka and libcurl all use it.
trusts_the_store() {
  local key registry settings=$scratch/store.properties status=0
  "$native" cluster up store --secure --registry --brokers 1 --json >"$scratch/store.json" || return 1
  key=$("$python" - "$scratch" <<'END'
import hashlib, json, ssl, struct, sys
from pathlib import Path
folder = Path(sys.argv[1])
cluster = json.loads((folder / "store.json").read_text())
user, der = cluster["users"][0], ssl.PEM_cert_to_DER_cert(Path(cluster["caFile"]).read_text())
digest = hashlib.sha1(der).digest()
key = rf"HKEY_LOCAL_MACHINE\Software\Microsoft\SystemCertificates\Root\Certificates\{digest.hex().upper()}"
blob = struct.pack("<III", 3, 1, len(digest)) + digest + struct.pack("<III", 32, 1, len(der)) + der
(folder / "store.reg").write_text(f'REGEDIT4\n\n[{key}]\n"Blob"=hex:{blob.hex(",")}\n')
(folder / "store.properties").write_text(
    f"bootstrap.servers={cluster['bootstrapServers']}\nsecurity.protocol=SASL_SSL\nsasl.mechanisms=SCRAM-SHA-512\n"
    f"sasl.username={user['name']}\nsasl.password={user['password']}\nbasic.auth.user.info={user['name']}:{user['password']}\n")
print(key)
END
  )
  registry=$("$native" cluster env store | sed -n 's/^SCHEMA_REGISTRY_URL=//p')
  ! "$foreign" topic list -F "$settings" && ! "$foreign" schema list -F "$settings" --registry "$registry" &&
    wine reg import "$scratch/store.reg" && "$foreign" topic create trusted -F "$settings" --yes &&
    "$foreign" send -t trusted hello -F "$settings" --yes && "$foreign" schema list -F "$settings" --registry "$registry" || status=1
  wine reg delete "$key" /f
  "$native" cluster down store --delete && return $status
}

# It connects over SASL_SSL, searches, replays, is killed in an import, and finds its password in the credential store.
story_on_kafka() {
  local status=0
  cp "$build/bin/pipe-bridge.exe" "$unpacked"
  KAFKA_TIERED=1 "$native" cluster up kafka --secure --json --brokers 3 --engine apache --kafka-home "$(tests/compatibility/support/kafka/home)" \
    --set broker.session.timeout.ms=18000 --set broker.heartbeat.interval.ms=2000 >"$scratch/kafka.json" &&
    SAMSA_STORY_CLUSTER=$scratch/kafka.json SAMSA_STORY_WINE=$unpacked SAMSA_TEST_PICTURES=$build QT_QPA_PLATFORM=offscreen \
      QTEST_FUNCTION_TIMEOUT=600000 build/release/bin/app_story_remote_test || status=1
  "$native" cluster down kafka --delete && return $status
}

check_windows() {
  check "a cluster has one spelling" one_spelling
  check "a cluster's folder has an access list" with_client folder_has_access_list
  check "a killed samsa leaves no broker" no_broker_outlives_samsa
  check "the schema registry" with_client "$python" $clients/registry_check.py
  check "sending by schema" with_client env "SAMSA=$foreign" "$python" $clients/compose_check.py
  check "an import from standard input, a search and SQL, through a proxy" with_client through_a_proxy
  check "the certificate store" trusts_the_store
  check "the window on Apache Kafka" story_on_kafka
}
