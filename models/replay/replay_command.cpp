#include "models/replay/replay_command.h"

#include "embedded-broker/platform/files.h"
#include "models/operations/harm.h"
#include "models/operations/shell_text.h"
#include "models/replay/edits.h"
#include "models/serdes/decoder_program.h"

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

/// The options that say how edits, masks and filters decode the source. `replay` shares them with `search`.
QStringList decodingWords(const Order& order) {
    const CopyOptions& options = order.options;
    Edits edits = order.edits ? *order.edits : Edits();
    if (edits.list.isEmpty() && (!options.masks.isEmpty() || !order.decided.rules.isEmpty() ||
                                 !options.filter.text.isEmpty() || !options.distinct.isEmpty())) {
        edits.key = options.key;
        edits.value = options.value;
    }
    QStringList words;
    const auto add = [&words](const QString& option, const QString& value) {
        if (!value.isEmpty())
            words << option << value;
    };
    add(u"--key-schema"_s, edits.key.schemaFile);
    add(u"--schema"_s, edits.value.schemaFile);
    add(u"--decoder"_s, serdes::commandText(edits.value.program));
    add(u"--key-decoder"_s, serdes::commandText(edits.key.program));
    add(u"--message"_s, edits.value.message);
    if (!edits.registry.contains(u'@')) // An address may contain a password.
        add(u"--registry"_s, edits.registry.section(u',', 0, 0));
    return words;
}

} // namespace

QStringList replayWords(const Order& order, Literals literals) {
    if (!order.file.isEmpty()) {
        const QString file = platform::isScratchPath(order.file.toStdString()) ? u"-"_s : order.file;
        return QStringList{u"import"_s, file, u"-t"_s, order.targetTopic} +
               optionWords(Command::Import, order, literals);
    }
    const QStringList& topics = order.options.allTopics;
    return QStringList{u"replay"_s, u"-t"_s, topics.isEmpty() ? order.sourceTopic : topics.join(u',')} +
           optionWords(Command::Replay, order, literals) + decodingWords(order);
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
