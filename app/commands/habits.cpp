#include "app/commands/habits.h"

#include "app/commands/help.h"
#include "models/operations/shell_text.h"

#include <QRegularExpression>

namespace app::commands {
namespace {

using namespace Qt::StringLiterals;

/// `typed` has the first words, in which | separates alternatives and * looks ahead at any name, and then rules that
/// must all apply. The rules in `options` may apply. Everything else is passed on. A rule is one of these:
///
///     -a             drops the flag                  -a=>--b           renames the option
///     -a>--b+x       replaces it by "--b x"          -a=>--b,          does so for each value of a list
///     -a=REGEX>\1    the same for certain values     -a=>^             makes the value the first argument
///
/// A replacement that begins with & continues the word before it. In `typed`, !-a means that the option is absent.
struct Habit {
    const char* typed;
    const char* command;
    const char* options = "";
    const char* difference = "";
};

constexpr const char* kKcatReading =
    R"(-t=>^ -c=(\d+)>--limit+\1 -o=s@(\d+)>--from+\1 -r=>--registry -s=(key=|value=)?avro -Z -u)";
constexpr const char* kConsoleReading = "--topic=>^ --max-messages=>--limit --timeout-ms=.* "
                                        R"(--property|--formatter-property=print.key=true>--format+%k\t%v\n)";
constexpr const char* kNoGroup = "Samsa joins no group and commits nothing";
constexpr const char* kNoTimeLimit = "it waits for new messages until you press Ctrl+C";
constexpr const char* kAclOptions =
    "--allow-principal=>^ --deny-principal=(.*)>\\1+--deny --deny-host=>--host --principal=>^ --cluster>--on-cluster "
    "--producer>--preset+producer --consumer>--preset+consumer --resource-pattern-type=(?i)prefixed>--prefixed "
    "--resource-pattern-type=(?i)literal --force>--yes";
constexpr const char* kResetOptions = "--all-topics --execute>--yes --dry-run>--plan "
                                      R"(--to-datetime=(.*T[\d:.]+)>--to-time+\1Z --to-datetime=>--to-time)";
constexpr const char* kDeletedOffsets = R"(-t|--topic=([^:]+)>--set+\1=none -t|--topic=([^:]+):(\d+)>--set+\1:\2=none )"
                                        R"(-t|--topic=([^:]+):.*>--set+\1:PARTITION=none)";
constexpr const char* kElectionOptions =
    "--election-type=(?i)preferred --election-type=(?i)unclean>--unclean --all-topic-partitions";
constexpr const char* kConfigOptions =
    "--alter --describe --all --entity-name|--topic|--broker=>^ --add-config=>, --delete-config=>,";

/// The first row that fits is used.
// clang-format off
constexpr Habit kHabits[]{
    {"tail -f|--follow -n=>--tail", "consume --follow"},
    {"tail -f|--follow", "consume --tail 10 --follow"},
    {"tail -n=>--tail", "consume"},
    {"tail", "consume --tail 10"},
    {"cat|read", "consume"},
    {R"(topic consume -o|--offset=\+\d+)", "consume --offset OFFSET", "--num=>--limit",
     "Samsa takes an absolute offset, and none that counts from a partition's beginning"},
    {"topic consume|cat|read", "consume", "--num=>--limit"},
    {"topic produce", "produce", R"(-H|--header=([^:=]+):(.*)>--header+\1=\2)"},
    {"topic alter-config|alter --delete|-d=>,", "topic unset"},
    {"topic alter-config|alter", "topic set", "--set|-s=>"},
    {"topic describe -a|-p|--print-all|--print-configs|--print-partitions", "topic describe"},
    {"topic describe-storage", "topic list --sizes"},
    {"topic add-partitions -n|--num=.*", "topic add-partitions --total N", "",
     "N is the number of partitions afterwards"},
    {R"(topic trim-prefix|trim -p|--partitions=(\d+)>--offset+\1 -o|--offset=(\d+|end)>&:\1)", "topic purge"},
    {R"(topic trim-prefix|trim -o|--offset=(\d+)>--offset+PARTITION:\1)", "topic purge", "-p|--partitions=.*",
     "give --offset once for each partition"},
    {"topic trim-prefix|trim", "topic purge", "-o|--offset=end",
     "without --offset or --before, it deletes all messages"},
    {"group seek", "group reset", R"(--to=start>--to-earliest --to=end>--to-latest --to=>--to-time --topics=>--topic, )"
                                  "--to-group=>--from-group --to-file=>--from-file"},
    {"group offset-delete", "group reset", kDeletedOffsets},
    {"group lag", "group describe"},
    {"alert silence --end", "alert unmute"},
    {"alert silence", "alert mute"},
    {"cluster health|status *", "broker health -c"},
    {"cluster health|status", "broker health"},
    {"cluster info|metadata|describe *", "broker list -c"},
    {"cluster info|metadata|describe", "broker list"},
    {"cluster logdirs describe", "broker disks"},
    {"cluster config", "broker settings"},
    {"user create|add", "user set", "--password|-p=.*",
     "it asks for the password, and replaces that of an existing user"},
    {"registry subject|schema list|ls", "schema list"},
    {"registry subject|schema get", "schema describe", "--schema-version=latest --schema-version=>"},
    {"registry subject|schema create", "schema add", "--schema=>"},
    {"registry subject|schema delete", "schema delete", "--schema-version=>"},
    {"profile|context|connection use|current", "use"},
    {"profile|context list|ls", "connection list"},
    {"profile|context create", "connection add", "--set|-s=brokers=(.*)>--servers+\\1"},
    {"kcat -L -t=>^", "topic describe"},
    {"kcat -L", "topic list"},
    {R"(kcat -Q -J -t=(.*):(\d+):(\d+)>\1+-p+\2+--from+\3)", "consume --limit 1 --json"},
    {R"(kcat -Q -t=(.*):(\d+):(\d+)>\1+-p+\2+--from+\3)", R"(consume --limit 1 --format %o\n)"},
    {R"(kcat -Q -t=([^:]*).*>\1)", "topic describe"},
    {R"(kcat -P -c=\d+)", "produce", "-t=>^", "Samsa sends all lines; limit them with head"},
    {"kcat -P", "produce", "-t=>^"},
    {"kcat -G=.* -e", "consume", kKcatReading, kNoGroup},
    {"kcat -G=.*", "consume --follow", kKcatReading, kNoGroup},
    {"kcat -C -e -o=end", "consume --offset end --exit", kKcatReading},
    {"kcat -C -e", "consume", kKcatReading},
    {"kcat -C", "consume --follow", kKcatReading},
    {"kcat -t=>^", "consume", kKcatReading, "'samsa produce' sends messages"},
    {"kafka-topics --list", "topic list", "--exclude-internal"},
    {"kafka-topics --describe --under-replicated-partitions", "partition list --under-replicated", "--topic=>^"},
    {"kafka-topics --describe --unavailable-partitions", "partition list --offline", "--topic=>^"},
    {"kafka-topics --describe --topic=>^", "topic describe"},
    {"kafka-topics --describe", "partition list"},
    {"kafka-topics --create", "topic create", "--topic=>^ --replication-factor=>--replicas --config=>--set"},
    {"kafka-topics --delete", "topic delete", "--topic=>^"},
    {"kafka-topics --alter", "topic add-partitions", "--topic=>^ --partitions=>--total"},
    {"kafka-topics", "topic --help"},
    {"kafka-console-consumer --group=.*", "consume --follow", kConsoleReading, kNoGroup},
    {"kafka-console-consumer --timeout-ms=.* !--max-messages --from-beginning", "consume", kConsoleReading},
    {R"(kafka-console-consumer --timeout-ms=.* !--max-messages --offset=(\d+|earliest)>--offset+\1)", "consume",
     kConsoleReading},
    {"kafka-console-consumer --timeout-ms=.* !--max-messages !--offset", "consume --offset end", kConsoleReading,
     kNoTimeLimit},
    {"kafka-console-consumer --timeout-ms=.* !--max-messages", "consume", kConsoleReading, kNoTimeLimit},
    {"kafka-console-consumer --from-beginning", "consume --follow", kConsoleReading},
    {"kafka-console-consumer --offset=>--offset", "consume --follow", kConsoleReading},
    {"kafka-console-consumer", "consume --offset end", kConsoleReading},
    {"kafka-console-producer", "produce", "--topic=>^"},
    {"kafka-consumer-groups --describe --group=>^", "group describe", "--members --verbose --state --offsets"},
    {"kafka-consumer-groups --delete --group=>^", "group delete"},
    {"kafka-consumer-groups --delete-offsets --group=>^", "group reset", kDeletedOffsets},
    {"kafka-consumer-groups --reset-offsets --group=>^ --export --to-current", "group export",
     "--all-topics --dry-run --execute"},
    {"kafka-consumer-groups --reset-offsets --group=>^ --export", "group reset", kResetOptions,
     "Samsa prints a plan instead of CSV; 'samsa group export' prints the offsets that the group has"},
    {"kafka-consumer-groups --reset-offsets --group=>^", "group reset", kResetOptions},
    {"kafka-consumer-groups --reset-offsets --all-groups", "group reset GROUP", kResetOptions,
     "Samsa resets one group at a time"},
    {"kafka-consumer-groups", "group list", "--list --describe --all-groups"},
    {"kafka-configs --entity-type=topics? --add-config=>,", "topic set", kConfigOptions},
    {"kafka-configs --entity-type=topics? --delete-config=>,", "topic unset", kConfigOptions},
    {"kafka-configs --entity-type=topics?", "topic describe", kConfigOptions},
    {"kafka-configs --entity-type=brokers? --add-config=>, --entity-default", "broker set all", kConfigOptions},
    {"kafka-configs --entity-type=brokers? --add-config=>,", "broker set", kConfigOptions},
    {"kafka-configs --entity-type=brokers? --delete-config=>, --entity-default", "broker unset all", kConfigOptions},
    {"kafka-configs --entity-type=brokers? --delete-config=>,", "broker unset", kConfigOptions},
    {"kafka-configs --entity-type=brokers?", "broker settings", "--describe --entity-default --entity-name=>^"},
    {R"(kafka-configs --entity-type=users? --add-config=(SCRAM-SHA-\d+).*>--mechanism+\1)", "user set", kConfigOptions,
     "it asks for the password, sets one mechanism, and takes the iterations from --iterations"},
    {"kafka-configs --topic=>^ --add-config=>,", "topic set", "--alter"},
    {"kafka-configs --topic=>^ --describe", "topic describe", "--all"},
    {"kafka-configs", "help commands", "", "see topic set, broker set, group set, quota set and user set"},
    {"kafka-acls --add !--operation !--producer !--consumer", "acl add --operation All", kAclOptions},
    {"kafka-acls --add", "acl add", kAclOptions},
    {"kafka-acls --remove !--operation !--producer !--consumer", "acl remove --operation All", kAclOptions},
    {"kafka-acls --remove", "acl remove", kAclOptions},
    {"kafka-acls --list", "acl list", kAclOptions},
    {"kafka-acls", "acl --help"},
    {"kafka-get-offsets", "topic describe", "--topic=>^"},
    {"kafka-broker-api-versions|kafka-cluster", "broker list"},
    {"kafka-log-dirs", "broker disks", "--describe --broker-list=>,"},
    {"kafka-metadata-quorum", "broker quorum", "describe --status --replication"},
    {"kafka-features", "broker features", "describe"},
    {R"(kafka-leader-election --topic=(.+)>\1 --partition=(\d+)>&-\1)", "partition elect", kElectionOptions},
    {"kafka-leader-election", "partition elect", kElectionOptions},
    {"kafka-reassign-partitions --execute --reassignment-json-file=>^", "partition reassign"},
    {"kafka-reassign-partitions", "partition --help"},
    {"kafka-delete-records", "topic purge --help"},
    {"kafka-transactions", "transaction --help"},
    {"kafka-streams-application-reset", "application reset", "--application-id=>^",
     "Samsa finds the input topics itself, and rewinds all of them"},
    {"kafka-server-start", "cluster up --help"},
};
// clang-format on

/// A difference that the other tool's user should know of. Every row that fits is shown.
struct Note {
    const char* typed; ///< As in a Habit.
    const char* text;
};

constexpr Note kNotes[]{
    {"topic consume !--follow", "unlike rpk, Samsa ends at the end of the topic; --follow keeps reading"},
    {"topic consume !--read-committed !--uncommitted",
     "unlike rpk, Samsa leaves out aborted messages; --uncommitted prints them"},
    {"user create|add !--mechanism",
     "the default mechanism is SCRAM-SHA-512, and rpk's is SCRAM-SHA-256; --mechanism chooses"},
    {R"(group reset --to-datetime=.*T[\d:.]+)",
     "Samsa reads a time without a zone as local time, and Kafka's script as UTC; add Z for UTC"},
    {"kcat -C !-s !--raw", "unlike kcat, Samsa decodes what it can; --raw prints the stored bytes"},
    {"kcat -C -s=(?!(key=|value=)?avro$).*",
     "Samsa has no pack strings; it guesses numbers itself, and --decoder runs a program of your own"},
    {"kcat -Z !-J !-P !-L !-Q", "Samsa does not print NULL for a missing key or value; --json shows it as null"},
    {"kcat -J !-P !-L !-Q", "the JSON is Samsa's own, which has value and timestamp where kcat has payload and ts"},
    {"kcat -J -L|-Q", "the JSON is Samsa's own, with other fields than kcat's"},
    {"kcat -P -K|-k=.* !--partitioner", "kcat places keys by CRC32; Samsa follows the keys in the topic, or else uses "
                                        "murmur2, unless you add --partitioner crc32"},
    {R"(kcat -Q !-J -t=.*:\d+:\d+)", "Samsa prints only the offset, and nothing if all messages are older"},
    {"kafka-topics --list !--exclude-internal", "internal topics are left out; --internal lists them"},
    {R"(kafka-topics --topic=.*[*+?|(\[^$].*)",
     "Samsa does not read a topic's name as a regular expression; in 'samsa topic list', * stands for any text"},
    {"kafka-console-consumer !--isolation-level",
     "unlike Kafka's script, Samsa leaves out aborted messages; --uncommitted prints them"},
    {"kafka-console-consumer --timeout-ms=.* !--max-messages --from-beginning",
     "Samsa ends at the end of the topic, and does not wait for --timeout-ms"},
    {R"(kafka-console-consumer --timeout-ms=.* !--max-messages --offset=\d+|earliest)",
     "Samsa ends at the end of the partition, and does not wait for --timeout-ms"},
    {"kafka-console-consumer --timeout-ms=.* --max-messages=.*",
     "Samsa has no --timeout-ms, and waits until that many messages have come"},
    {"kafka-consumer-groups --describe --all-groups",
     "Samsa lists one line for each group; 'samsa group describe GROUP' shows the partitions"},
    {"kafka-consumer-groups --all-topics --to-earliest|--to-latest|--to-datetime",
     "Samsa also resets those partitions of the group's topics in which it has no offset yet"},
    {"kafka-consumer-groups --export --to-current --topic=.*",
     "Samsa leaves out the partitions in which the group has no offset"},
    {"kafka-consumer-groups --from-file=.* --topic=.*",
     "Samsa takes only the file's lines for --topic, and Kafka's script takes all"},
    {"kafka-configs --entity-type=brokers? --describe !--entity-name !--entity-default",
     "these are the settings that all brokers share; name a broker to see its own"},
    {"kafka-acls --remove !--allow-host !--deny-host",
     "check the hosts in the plan: Kafka's script removes only the ACLs for the host *, as --host '*' does"},
    {"kafka-acls --list --topic|--group|--principal=.*",
     "Samsa also lists the ACLs for everyone, for all names and for prefixes that apply"},
    {"kafka-reassign-partitions --execute !--throttle",
     "Samsa throttles the moves by default; --throttle none lifts that"},
};

QRegularExpression wholeWord(const QString& pattern) {
    return QRegularExpression(QRegularExpression::anchoredPattern(pattern));
}

/// The words of a command on their way through one habit.
struct Rewriting {
    QStringList rest;
    QStringList first = {};
    QStringList last = {};

    /// Returns whether the rule applied to any word.
    bool apply(const QString& rule) {
        const QString from = rule.section(u'>', 0, 0);
        const QString to = rule.section(u'>', 1);
        const QStringList names = from.section(u'=', 0, 0).split(u'|');
        const bool isFlag = !from.contains(u'=');
        const QString values = from.section(u'=', 1);
        bool applied = false;
        for (qsizetype at = 0; at < rest.size(); ++at) {
            const bool isJoined = !isFlag && rest[at].contains(u'=');
            const qsizetype length = isFlag || isJoined ? 1 : 2;
            const QString value = isJoined ? rest[at].section(u'=', 1) : rest.value(at + 1);
            if (!names.contains(isJoined ? rest[at].section(u'=', 0, 0) : rest[at]) || at + length > rest.size() ||
                (!values.isEmpty() && !value.contains(wholeWord(values))))
                continue;
            rest.remove(at--, length);
            applied = true;
            if (isFlag || !values.isEmpty())
                for (const auto& word : to.split(u'+', Qt::SkipEmptyParts)) {
                    const QString text = isFlag ? word : QString(value).replace(wholeWord(values), word);
                    last << (word.startsWith(u'&') ? QString(last.takeLast() + text.sliced(1)) : text);
                }
            else if (to == u"^")
                first << value;
            else if (!to.endsWith(u','))
                append(to, value);
            else // Kafka's scripts put brackets around a value that has commas.
                for (auto each : value.split(QRegularExpression(uR"(,(?![^\[]*\]))"_s)))
                    append(to.chopped(1), each.remove(u'[').remove(u']'));
        }
        return applied;
    }

    /// An empty value stays, so that the parser refuses it.
    void append(const QString& option, const QString& value) {
        if (!option.isEmpty())
            last << option;
        last << value;
    }

    /// Applies one part of a habit's `typed`, and returns whether the words fit it.
    bool fits(const QString& part) {
        if (part == u"*")
            return !rest.isEmpty() && !rest.first().startsWith(u'-');
        if (part.startsWith(u'!'))
            return std::ranges::none_of(
                rest, [&part](const QString& word) { return word.section(u'=', 0, 0) == part.sliced(1); });
        if (part.startsWith(u'-'))
            return apply(part);
        return !rest.isEmpty() && part.split(u'|').contains(rest.takeFirst());
    }
};

std::optional<QStringList> rewritten(const Habit& habit, const QStringList& words) {
    Rewriting rewriting{words};
    for (const auto& part : QString::fromLatin1(habit.typed).split(u' '))
        if (!rewriting.fits(part))
            return std::nullopt;
    for (const auto& rule : QString::fromLatin1(habit.options).split(u' ', Qt::SkipEmptyParts))
        rewriting.apply(rule);
    return QString::fromLatin1(habit.command).split(u' ') + rewriting.first + rewriting.rest + rewriting.last;
}

/// Moves the options before the command behind it, and drops the name of the tool. Options without a command are
/// kcat's.
QStringList withCommandFirst(QStringList words) {
    static const auto valued = wholeWord(u"-[bcFX]|--(cluster|bootstrap-servers?|brokers|command-config|registry)"_s);
    static const auto alone = wholeWord(u"--json|--yes|-y|--[a-z-]+=.*"_s);
    QStringList leading;
    while (words.size() > 1) {
        if (words.first().contains(valued)) {
            leading += words.first(2);
            words.remove(0, 2);
        } else if (words.first().contains(alone)) {
            leading << words.takeFirst();
        } else if (words.first() == u"rpk" || words.first() == u"security") {
            words.removeFirst();
        } else {
            break;
        }
    }
    if (words.isEmpty())
        return leading;
    if (words.first().startsWith(u'-') && words.first() != u"-h" && words.first() != u"--help")
        words.prepend(u"kcat"_s);
    words.first()
        .replace(wholeWord(uR"((?:.*/)?(kafka-[a-z-]+)\.(?:sh|bat))"_s), u"\\1"_s)
        .replace(u"kafkacat"_s, u"kcat"_s);
    words.first().replace(wholeWord(u"kafka-(?:avro|protobuf|json-schema)-(console.*)"_s), u"kafka-\\1"_s);
    for (qsizetype at = 1; words.first() == u"kcat" && at < words.size(); ++at)
        if (words[at].contains(wholeWord(u"-[CPLQJZequ][A-Za-z]+"_s))) { // -Ct is -C -t
            words.insert(at + 1, u'-' + words[at].sliced(2));
            words[at].truncate(2);
        } else if (words[at].contains(wholeWord(u"-[coKt].+"_s))) { // -c1 is -c 1
            words.insert(at + 1, words[at].sliced(2));
            words[at++].truncate(2);
        }
    return words + leading;
}

/// Returns the noun that the word stands for, or else the word.
QString nounOf(const models::operations::Registry& registry, const QString& word) {
    QString noun = word.endsWith(u's') ? word.chopped(1) : word;
    noun = noun == u"consumer-group" ? u"group"_s : noun == u"subject" ? u"schema"_s : noun;
    return verbsOf(registry, word).isEmpty() && !verbsOf(registry, noun).isEmpty() ? noun : word;
}

/// Returns the noun's verb that means the same as the word, or else the word.
QString verbOf(const QStringList& verbs, const QString& word) {
    for (const auto* family : {"list ls", "delete remove rm", "create add new", "describe show get info"})
        if (const QStringList same = QString::fromLatin1(family).split(u' '); same.contains(word))
            for (const auto& verb : QStringList{word} + same)
                if (verbs.contains(verb))
                    return verb;
    return word;
}

/// "topics ls", "list topics", "get topics", "topics" and "ls" all become "topic list".
QStringList withOwnWords(const models::operations::Registry& registry, QStringList words) {
    const auto isMissing = [&words](qsizetype at) { return words.value(at, u"-"_s).startsWith(u'-'); };
    const QStringList anyVerb{u"list"_s, u"delete"_s, u"create"_s, u"describe"_s};
    if (const QString verb = verbOf(anyVerb, words.first()); anyVerb.contains(verb)) {
        if (verb == u"list" && isMissing(1))
            words.insert(1, u"topic"_s);
        if (verbsOf(registry, nounOf(registry, words.value(1))).isEmpty())
            return words;
        words.swapItemsAt(0, 1);
        if (verb == u"describe" && words[0].endsWith(u's') && isMissing(2))
            words[1] = u"list"_s;
    }
    const QString noun = nounOf(registry, words.first());
    const QStringList verbs = verbsOf(registry, noun);
    if (noun != words.first() && isMissing(1) && !words.contains(u"--help"_s))
        words.insert(1, u"list"_s);
    words.first() = noun;
    if (words.size() > 1)
        words[1] = verbOf(verbs, words[1]);
    return words;
}

} // namespace

Translation translate(const models::operations::Registry& registry, const QByteArrayList& typed) {
    QStringList words; // Latin-1 keeps every byte.
    const qsizetype optionsEnd = typed.contains("--") ? typed.indexOf("--") : typed.size();
    for (const auto& word : typed.first(optionsEnd))
        words << QString::fromLatin1(word);
    words = withCommandFirst(words);
    if (words.isEmpty())
        return {typed};
    words = withOwnWords(registry, words);
    Translation translation;
    for (const auto& note : kNotes)
        if (rewritten({note.typed, ""}, words))
            translation.notes << QString::fromLatin1(note.text);
    for (const auto& habit : kHabits)
        if (const auto own = rewritten(habit, words)) {
            Rewriting address{*own};
            address.apply(uR"(-X=(?:brokers|bootstrap\.servers)=(.*)>-b+\1)"_s);
            words = address.rest + address.last;
            translation.isForeign = true;
            translation.difference = QString::fromLatin1(habit.difference);
            break;
        }
    for (const auto& word : std::as_const(words))
        translation.words << word.toLatin1();
    translation.words += typed.sliced(optionsEnd);
    return translation;
}

QString commandText(const QByteArrayList& words) {
    static const QRegularExpression secret(
        u"(?is)((?:pass|secret|jaas|token|key\\.pem|user\\.info)[^=]*(?<!-file)=|://[^/:]*:(?=.*@)).*"_s);
    static const QRegularExpression secretOption(u"^--[a-z-]*(?:password|secret|token)$"_s);
    QStringList shown{u"samsa"_s};
    for (const auto& word : words)
        shown << (shown.last().contains(secretOption) ? u"..."_s
                                                      : QString::fromUtf8(word).replace(secret, u"\\1..."_s));
    return models::operations::shellLine(shown);
}

} // namespace app::commands
