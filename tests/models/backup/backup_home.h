#pragma once
// The local cluster dev, and a shell in which tests use it as a script would. kcat is the independent client.

#include "embedded-broker/cluster/cluster.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"

#include <QTest>

namespace tests {

class BackupHome : public ClusterHome {
public:
    explicit BackupHome(const QString& options = QStringLiteral("--brokers 1")) {
        qputenv("SAMSA_BROKER", SAMSA_TEST_PROGRAM "-broker");
        const auto started =
            samsa(QStringLiteral("cluster up dev %1 --port %2 --set offsets.topic.num.partitions=1 --set "
                                 "transaction.state.log.num.partitions=1")
                      .arg(options)
                      .arg(freePorts())
                      .split(u' '));
        if (started.code != 0)
            qFatal("%s", started.err.constData());
    }

    /// Runs a script that stops at its first failure. It has these functions:
    ///     dev WORDS          samsa WORDS on dev, with --yes
    ///     put TOPIC FROM TO  writes these numbers to partition 0, and creates the topic with one partition
    ///     get TOPIC          prints the values, with commas between them
    ///     at GROUP TOPIC     prints the value that the group would read next
    ///     same A B           fails unless they are equal
    ///     says TEXT COMMAND  fails unless the command prints the text
    ///     fails TEXT COMMAND the same, and the command has to fail
    ///     partly TEXT COMMAND the same, and the command has to exit with 3 after it has left something out
    [[nodiscard]] static Outcome shell(const char* script) {
        const char* const tools =
            "set -eo pipefail; cd \"$SAMSA_HOME\"; trap 'echo \"line $LINENO: $BASH_COMMAND\" >&2' ERR; "
            "samsa() { \"$0\" \"$@\"; }; eval \"$(samsa cluster env dev)\"; "
            "dev() { samsa \"$@\" -c dev --yes; }; "
            "put() { samsa topic describe $1 -c dev >/dev/null 2>&1 || dev topic create $1 --partitions 1 >/dev/null; "
            "seq $2 $3 | kcat -P -b $BOOTSTRAP_SERVERS -t $1 -p 0 \"${@:4}\"; }; "
            "fetch() { timeout 60 kcat -Ceq -b $BOOTSTRAP_SERVERS -X fetch.wait.max.ms=10 "
            "-X isolation.level=read_uncommitted -t \"$@\"; }; "
            "get() { fetch \"$@\" | paste -sd,; }; "
            "at() { get $2 -p 0 -o stored -c 1 -X group.id=$1 -X enable.auto.commit=false "
            "-X enable.auto.offset.store=false -X auto.offset.reset=error; }; "
            "same() { [ \"$1\" = \"$2\" ] || { echo \"${1:0:300} is not ${2:0:300}\" >&2; return 1; }; }; "
            "says() { \"${@:2}\" >out 2>&1 && grep -qF -- \"$1\" out || { cat out >&2; return 1; }; }; "
            "fails() { ! \"${@:2}\" >out 2>&1 && grep -qF -- \"$1\" out || { cat out >&2; return 1; }; }; "
            "partly() { local code=0; \"${@:2}\" >out 2>&1 || code=$?; [ $code = 3 ] && grep -q incomplete out && "
            "grep -qF -- \"$1\" out || { cat out >&2; return 1; }; }; set -E; ";
        return run(QStringLiteral("bash"), {QStringLiteral("-c"), QString::fromUtf8(tools) + QString::fromUtf8(script),
                                            QStringLiteral(SAMSA_TEST_PROGRAM)});
    }
};

} // namespace tests

#define VERIFY_SCRIPT(script)                                                                                          \
    do {                                                                                                               \
        const auto outcome = tests::BackupHome::shell(script);                                                         \
        QVERIFY2(outcome.code == 0, outcome.err.right(900).constData());                                               \
    } while (false)
