// The syntax of `samsa replay` and `samsa import`. Their options of sending are in models/replay/option_table.cpp.
#include "app/commands/commands.h"
#include "app/commands/option_groups.h"
#include "models/replay/send_option.h"

namespace app::commands {
namespace {

using namespace Qt::StringLiterals;

void addResumable(Syntax& syntax, models::replay::Command command) {
    syntax.sendsMany = true;
    addSending(syntax, command);
    syntax.add("-q,--quiet", "Print no progress on standard error.");
}

} // namespace

Syntax replaySyntax() {
    Syntax syntax{
        .command = u"replay"_s,
        .summary = u"Send a topic's messages again, unchanged or edited, to a topic on any cluster. The "
                   "options -c, -b and -F name the source. After a crash or an interruption, run the same "
                   "command to continue."_s,
        .examples = {{u"orders"_s, u"--to-topic"_s, u"orders-again"_s, u"--from"_s, u"yesterday"_s, u"--plan"_s},
                     {u"orders.DLT"_s, u"--to-original"_s, u"--set"_s, u"value.currency=EUR"_s}}};
    // A second word is refused, because it might be meant as the target.
    addTopic(syntax, "The topic to read, or a comma-separated list for another cluster.", true).takesMany = false;
    syntax.add("--to-cluster CLUSTER", "The target: a saved connection or a local cluster. The default is the source.");
    syntax.add("--to HOST:PORT", "The target's brokers.");
    syntax.add("--to-config PATH",
               "A client.properties file for the target. Without --to, the default is the source's.");
    addResumable(syntax, models::replay::Command::Replay);
    addDecoding(syntax);
    return withCommonOptions(syntax, true);
}

Syntax importSyntax() {
    Syntax syntax{
        .command = u"import"_s,
        .summary =
            u"Send the messages in a file to a topic. JSON (one value per line, an array, or "
            "pretty-printed), CSV, and the exports of samsa search, kcat, Redpanda Console, kafka-ui, "
            "AKHQ, rpk, kaf, kafkactl and Kafka's console consumer are recognized, including in "
            "UTF-16, gzip or zstd. After a crash or an interruption, run the same command to continue. The input of a pipe is kept in a file for that."_s,
        .examples = {{u"orders.jsonl"_s, u"-t"_s, u"orders"_s},
                     {u"customers.csv"_s, u"-t"_s, u"customers"_s, u"--key-field"_s, u"id"_s, u"--plan"_s}}};
    syntax.add("FILE", "The file, or - for standard input.").alias("-f,--file").required();
    syntax.add("-t,--topic TOPIC", "The topic to write to.").required();
    addResumable(syntax, models::replay::Command::Import);
    return withCommonOptions(syntax, true);
}

} // namespace app::commands
