#include "models/replay/replay_command.h"

#include "embedded-broker/platform/files.h"
#include "models/operations/harm.h"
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

QStringList selectionWords(const Order& order, Literals literals) {
    const CopyOptions& options = order.options;
    const bool showsFilter = literals == Literals::Shown || order.storesContent;
    QStringList words;
    if (order.chosen && options.allTopics.isEmpty()) {
        if (order.ranges.size() > kInlineRangesMax)
            words << u"--offsets-file"_s << kOffsetsFileName;
        else
            words << u"--offsets"_s << offsetsText(order.ranges);
    }
    if (order.from.kind != Bound::Kind::Edge)
        words << u"--from"_s << toText(order.from);
    if (order.until.kind != Bound::Kind::Edge)
        words << u"--until"_s << toText(order.until);
    if (!options.partitions.isEmpty()) {
        QStringList numbers;
        for (const int partition : options.partitions)
            numbers << QString::number(partition);
        words << u"--partition"_s << numbers.join(u',');
    }
    if (!options.filter.text.isEmpty())
        words << (options.filter.kind == MessageFilter::Kind::Text    ? u"--text"_s
                  : options.filter.kind == MessageFilter::Kind::Regex ? u"--regex"_s
                                                                      : u"--where"_s)
              << (showsFilter ? options.filter.text : withoutLiterals(options.filter));
    if (!options.cause.isEmpty())
        words << u"--cause"_s << (showsFilter ? options.cause : u"…"_s);
    if (options.onlyOpen)
        words << u"--open"_s;
    if (!options.distinct.isEmpty())
        words << u"--distinct"_s << options.distinct;
    if (options.limit > 0)
        words << u"--limit"_s << QString::number(options.limit);
    return words;
}

/// The edits, the masks, and how both read the messages.
QStringList changeWords(const Order& order, Literals literals) {
    const CopyOptions& options = order.options;
    Edits edits = order.edits ? *order.edits : Edits();
    if (literals == Literals::Hidden)
        for (auto& edit : edits.list)
            edit.text = edit.with = u"…"_s;
    if (edits.list.isEmpty() && (!options.masks.isEmpty() || !order.decided.rules.isEmpty() ||
                                 !options.filter.text.isEmpty() || !options.distinct.isEmpty())) {
        edits.key = options.key;
        edits.value = options.value;
    }
    QStringList words = toOptions(edits);
    for (const auto& rule : options.masks)
        words << u"--mask"_s << masking::toText(rule);
    if (!options.keepTimestamps)
        words << u"--drop-timestamps"_s;
    if (!options.keepHeaders)
        words << u"--drop-headers"_s;
    return words;
}

} // namespace

QStringList replayWords(const Order& order, Literals literals) {
    const CopyOptions& options = order.options;
    QStringList words;
    if (order.file.isEmpty()) {
        words << u"replay"_s << u"-t"_s
              << (options.allTopics.isEmpty() ? order.sourceTopic : options.allTopics.join(u','));
        if (options.allTopics.isEmpty() && (!order.edits || !order.edits->toOriginal))
            words << u"--to-topic"_s << order.targetTopic;
        words += changeWords(order, literals) + selectionWords(order, literals);
    } else {
        words << u"import"_s << (platform::isScratchPath(order.file.toStdString()) ? u"-"_s : order.file) << u"-t"_s
              << order.targetTopic;
        if (!order.reading.keyField.isEmpty())
            words << u"--key-field"_s << order.reading.keyField;
        if (order.reading.lines || order.reading.valuesOnly)
            words << (order.reading.lines ? u"--lines"_s : u"--values"_s);
        if (order.reading.hasHeader)
            words << u"--header-row"_s;
        words += formats::encodingOptions(order.reading);
    }
    if (options.createTopic)
        words << u"--create-topics"_s;
    if (options.schemaIds != SchemaIds::Check)
        words << (options.schemaIds == SchemaIds::Copy ? u"--copy-schemas"_s : u"--keep-schema-ids"_s);
    if (options.partitioner)
        words << u"--partitioner"_s << client::toId(*options.partitioner);
    if (order.placement == Placement::Keep)
        words << u"--keep-partitions"_s;
    if (order.messagesPerSecond > 0)
        words << u"--rate"_s << QString::number(order.messagesPerSecond);
    if (order.withoutTransactions)
        words << u"--without-transactions"_s;
    if (order.showsOriginals)
        words << u"--show-originals"_s;
    if (order.named)
        words << u"--id"_s << (options.allTopics.isEmpty() ? order.id : order.id.section(u'.', 0, -2));
    return words;
}

QString replayCommand(const Order& order, const operations::ClusterInfo& source, const operations::ClusterInfo& target,
                      Literals literals, const QList<operations::HarmKind>& allowed) {
    QStringList words = replayWords(order, literals);
    for (const auto kind : allowed)
        words << u"--allow"_s << nameOf(kind);
    if (!order.file.isEmpty() || source.key == target.key || (order.edits && order.edits->toOriginal))
        words += clusterOptions(target, u"<client.properties>"_s);
    else
        words += clusterOptions(source, u"<source.properties>"_s) +
                 asTargetOptions(clusterOptions(target, u"<target.properties>"_s));
    return u"samsa "_s + operations::shellLine(words);
}

} // namespace models::replay
