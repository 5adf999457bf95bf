#include "app/commands/commands.h"
#include "app/commands/option_groups.h"
#include "app/watch/watch_command.h"
#include "models/problems/kinds.h"

namespace app::commands {

using namespace Qt::StringLiterals;

Syntax watchSyntax() {
    Syntax syntax{
        .command = u"watch"_s,
        .summary =
            u"Watch a cluster with its saved rules, the recommended ones and its webhook, and print its alerts as "
            u"JSON, one "
            "object per line. With -b, or with rules of its own, it saves nothing and leaves the saved webhook alone."_s,
        .examples = {{u"--once"_s}, {u"--lag"_s, u"billing=5min"_s, u"--metrics"_s, u"localhost:9308"_s}},
        .printsLines = true};
    syntax.add("--all", "Watch every saved connection, and every local cluster that runs.")
        .excludes("connect,name,only,lag,stalled,stopped,expired,silent,limit,for,mute,metrics,test-webhook");
    syntax.add("--status", "Print who watches each cluster now, and exit.").excludes("once,test-webhook,stop");
    syntax.add("--stop", "End the Samsa that has kept watching since its window closed.")
        .excludes("once,test-webhook,all");
    syntax.add("--connect URL", "Also watch this Kafka Connect cluster for failed tasks.");
    syntax.add("--name NAME",
               "The cluster's name in alerts. The default is the name given with -c, or the first broker.");
    QStringList kinds;
    for (const auto& spec : models::problems::allKinds())
        kinds.append(nameOf(spec.kind));
    syntax.add(u"--only ALERT,..."_s, u"Only these alerts: %1."_s.arg(kinds.join(u", "_s))).many();
    syntax
        .add("--lag GROUP=LIMIT...", "Also watch a group's lag, in messages or time: billing=10000, billing=5min. In "
                                     "a group's name, * matches any text.")
        .many();
    syntax.add("--stalled GROUP...", "Also alert when this group's consumers get no further while messages wait.")
        .many();
    syntax.add("--stopped GROUP...", "Also alert when messages wait for this group and no member reads them.").many();
    syntax.add("--expired GROUP...", "Also alert when messages are deleted before this group has read them.").many();
    syntax.add("--silent TOPIC...", "Also alert when this topic was steadily busy and gets no more messages.").many();
    syntax
        .add("--limit ALERT=LIMIT...", "Change a limit: disk=90 (percent), certificate=30 (days), under-replicated=10.")
        .many();
    syntax.add("--for [ALERT=]DURATION...", "How long a problem must last: 2min, offline=10s.").many();
    syntax.add("--mute [ALERT=]DURATION...", "Mute problems for this long: 1h, disk=2d.").alias("--silence").many();
    syntax.add("--webhook-file FILE",
               "A file that holds the webhook's URL. The default is the URL in $SAMSA_WEBHOOK_URL.");
    syntax.add("--webhook-format json|slack|teams", "The format to post. The default depends on the URL's host.");
    syntax.add("--webhook-headers-file FILE", "A file of HTTP headers to send, one 'Name: value' per line. The default "
                                              "is the lines in $SAMSA_WEBHOOK_HEADERS.");
    syntax.add("--heartbeat DURATION", "Post a heartbeat to the webhook this often, such as 5min.");
    syntax.add("--state",
               "Also print the cluster's health, brokers, quorum, partitions and groups, as the overview shows them.");
    syntax.add("--state-interval DURATION", "How often to print the state. The default is 10s.").needs("state");
    syntax.add("--metrics HOST:PORT", "Serve the cluster's metrics to Prometheus at http://HOST:PORT/metrics.");
    syntax.add("--metrics-label NAME=VALUE...", "A label for every metric, such as cluster=prod.")
        .needs("metrics")
        .many();
    syntax.add("--no-alerts", "Check no alerts, and only serve metrics.").needs("metrics");
    syntax.add("--test-webhook", "Post a test message and exit.");
    syntax.add("--once", "Print the status of each alert and exit, with code 3 unless all are ok. It posts nothing.")
        .excludes("for,mute,webhook-file,webhook-headers-file,heartbeat,state-interval,metrics,test-webhook");
    return withCommonOptions(syntax, false);
}

models::Result<int> runWatch(const Parsed& parsed) {
    auto cluster = parsed.address();
    cluster.connect = parsed.text("connect");
    return watch::run(parsed.own, cluster);
}

} // namespace app::commands
