#include "models/maintenance/setting_differences.h"

#include "models/maintenance/text.h"
#include "models/topics/setting_guide.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;

namespace {

bool identifiesBroker(const QString& setting) {
    static const QStringList names{u"broker.id"_s, u"node.id"_s,  u"broker.rack"_s,          u"listeners"_s,
                                   u"log.dir"_s,   u"log.dirs"_s, u"advertised.listeners"_s, u"metadata.log.dir"_s};
    return names.contains(setting);
}

QString comparedValueText(const QString& name, const std::optional<QString>& value) {
    if (!value)
        return Text::tr("not set");
    return value->isEmpty() ? Text::tr("empty") : topics::settingShown(name, *value);
}

} // namespace

SettingDifferences compareSettings(const QMap<int, std::optional<QList<client::ConfigEntry>>>& brokers) {
    SettingDifferences differences;
    QHash<QString, QMap<int, std::optional<QString>>> values;
    for (const auto& [id, entries] : brokers.asKeyValueRange()) {
        (entries ? differences.compared : differences.unread).append(id);
        for (const auto& entry : entries.value_or(QList<client::ConfigEntry>()))
            if (!entry.sensitive && !identifiesBroker(entry.name))
                values[entry.name].insert(id, entry.value);
    }
    for (const auto& [name, byBroker] : std::as_const(values).asKeyValueRange()) {
        if (std::ranges::count(byBroker, byBroker.first()) == differences.compared.size())
            continue;
        QMap<QString, QList<int>> worded;
        for (const int id : std::as_const(differences.compared))
            worded[byBroker.contains(id) ? comparedValueText(name, byBroker[id]) : Text::tr("not reported")].append(id);
        if (worded.size() > 1)
            differences.settings.insert(name, worded);
    }
    return differences;
}

PlainTable settingDifferenceTable(const SettingDifferences& differences) {
    PlainTable table{
        {{u"name"_s, Text::tr("Setting")}, {u"value"_s, Text::tr("Value")}, {u"brokers"_s, Text::tr("Brokers")}}};
    for (const auto& [name, values] : differences.settings.asKeyValueRange())
        for (const auto& [value, ids] : values.asKeyValueRange())
            table.rows.append({QString::number(ids.first()) + u':' + name, {{name}, {value}, {brokerIdsText(ids)}}});
    return table;
}

QString brokerIdsText(const QList<int>& ids) {
    QStringList texts;
    for (const int id : ids)
        texts.append(QString::number(id));
    return texts.join(u", ");
}

} // namespace models::maintenance
