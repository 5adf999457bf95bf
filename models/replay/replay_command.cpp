#include "models/replay/replay_command.h"

#include "models/operations/shell_text.h"
#include "models/replay/edits.h"

using namespace Qt::StringLiterals;

namespace models::replay {
namespace {

/// The options that name a cluster, as pairs of an option and its value.
QStringList clusterOptions(const operations::ClusterInfo& cluster, const QString& settingsFile) {
    if (!cluster.commandOptions.isEmpty())
        return cluster.commandOptions;
    QStringList words{u"-b"_s, cluster.config.bootstrapServers};
    if (operations::needsSettingsFile(cluster.config))
        words << u"-F"_s << settingsFile;
    return words;
}

QStringList asTargetOptions(const QStringList& options) {
    static const QHash<QString, QString> names{
        {u"-c"_s, u"--to-cluster"_s}, {u"-b"_s, u"--to"_s}, {u"-F"_s, u"--to-config"_s}};
    QStringList words;
    for (qsizetype i = 0; i + 1 < options.size(); i += 2)
        if (names.contains(options[i]))
            words << names.value(options[i]) << options[i + 1];
    return words;
}

} // namespace

QStringList replayWords(const Order& order) {
    if (order.chosen && order.file.isEmpty())
        return {};
    QStringList words;
    if (order.file.isEmpty()) {
        words << u"replay"_s << u"-t"_s << order.sourceTopic;
        if (!order.edits || !order.edits->toOriginal)
            words << u"--to-topic"_s << order.targetTopic;
        if (order.edits)
            words += toOptions(*order.edits);
        if (order.from.kind != Bound::Kind::Edge)
            words << u"--from"_s << toText(order.from);
        if (order.until.kind != Bound::Kind::Edge)
            words << u"--until"_s << toText(order.until);
    } else {
        words << u"import"_s << (order.file.startsWith(u"/proc/self/") ? u"-"_s : order.file) << u"-t"_s
              << order.targetTopic;
        if (!order.reading.keyField.isEmpty())
            words << u"--key-field"_s << order.reading.keyField;
        if (order.reading.lines || order.reading.valuesOnly)
            words << (order.reading.lines ? u"--lines"_s : u"--values"_s);
    }
    if (order.placement == Placement::Keep)
        words << u"--partition"_s << u"keep"_s;
    if (order.messagesPerSecond > 0)
        words << u"--rate"_s << QString::number(order.messagesPerSecond);
    if (order.withoutTransactions)
        words << u"--without-transactions"_s;
    if (order.named)
        words << u"--id"_s << order.id;
    return words;
}

QString replayCommand(const Order& order, const operations::ClusterInfo& source,
                      const operations::ClusterInfo& target) {
    QStringList words = replayWords(order);
    if (words.isEmpty())
        return {};
    if (!order.file.isEmpty() || source.key == target.key || (order.edits && order.edits->toOriginal))
        words += clusterOptions(target, u"client.properties"_s);
    else
        words += clusterOptions(source, u"source.properties"_s) +
                 asTargetOptions(clusterOptions(target, u"target.properties"_s));
    return u"samsa "_s + operations::shellLine(words);
}

} // namespace models::replay
