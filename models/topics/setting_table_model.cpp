#include "models/topics/setting_table_model.h"

#include "models/client/config_scope.h"
#include "models/topics/setting_guide.h"

#include <QCoreApplication>
#include <utility>

namespace models::topics {

namespace {
struct ConfigsText {
    Q_DECLARE_TR_FUNCTIONS(Configs)
};

const QString kHidden = QStringLiteral("\u2022\u2022\u2022");

std::pair<int, QString> placeOf(const client::ConfigResource& resource) {
    return {static_cast<int>(resource.kind), resource.name};
}

/// Rows are sorted by this letter, and then by name.
QChar sortRankOf(const SettingRow& row) {
    if (row.featured && row.changes)
        return u'a';
    if (row.setHere)
        return u'b';
    if (row.featured)
        return u'c';
    return row.entry.source == client::ConfigSource::Default ? u'e' : u'd';
}

/// "7 days", or "7 days → 1 day" while an edit waits.
QString settingValueCell(const SettingRow& row) {
    const auto shown = [&entry = row.entry](const std::optional<QString>& value) {
        if (entry.sensitive)
            return kHidden;
        return value ? settingShown(entry.name, *value) : QString();
    };
    if (!row.changes)
        return shown(row.entry.value);
    QString next = shown(row.wanted ? row.wanted : row.without);
    if (!row.wanted)
        next = row.without && !row.entry.sensitive ? SettingTableModel::tr("%1, the default").arg(next)
                                                   : SettingTableModel::tr("the default");
    return SettingTableModel::tr("%1 \u2192 %2", "before, after").arg(shown(row.entry.value), next).trimmed();
}
} // namespace

QString sourceText(client::ConfigSource source) {
    switch (source) {
    case client::ConfigSource::Topic:
        return ConfigsText::tr("this topic");
    case client::ConfigSource::DynamicBroker:
        return ConfigsText::tr("this broker");
    case client::ConfigSource::DynamicDefaultBroker:
        return ConfigsText::tr("the cluster");
    case client::ConfigSource::StaticBroker:
        return ConfigsText::tr("server.properties");
    case client::ConfigSource::Default:
        return ConfigsText::tr("Kafka's default");
    case client::ConfigSource::Group:
        return ConfigsText::tr("this group");
    case client::ConfigSource::Unknown:
        return ConfigsText::tr("unknown");
    }
    return {};
}

SettingTableModel::SettingTableModel(QObject* parent)
    : SnapshotTableModel({{QStringLiteral("name"), tr("Setting")},
                          {QStringLiteral("now"), tr("Value")},
                          {QStringLiteral("source"), tr("Set by")},
                          {QStringLiteral("meaning"), tr("What it does")}},
                         parent) {}

void SettingTableModel::setResource(const client::ConfigResource& resource, const QStringList& names) {
    if (resource == m_resource && names == m_names)
        return;
    if (resource != m_resource) {
        const auto pendingEdits = std::exchange(m_pendingEdits, m_elsewhere.take(placeOf(resource)));
        if (!pendingEdits.isEmpty())
            m_elsewhere.insert(placeOf(m_resource), pendingEdits);
    }
    m_resource = resource;
    m_names = names;
    m_entries.clear();
    show();
    emit pendingEditsChanged();
}

void SettingTableModel::setEntries(const QList<client::ConfigEntry>& entries) {
    const auto shown = pendingEdits().size(); // those of a resource that was left are back once its settings are
    m_entries = entries;
    // A wish that has come true is none any more.
    bool dropped = false;
    for (const auto& entry : m_entries) {
        const auto stageEdit = m_pendingEdits.constFind(entry.name);
        if (stageEdit == m_pendingEdits.cend())
            continue;
        const bool isTrue =
            *stageEdit ? (!entry.sensitive && entry.value == **stageEdit) : !client::isSetOn(m_resource, entry);
        if (isTrue) {
            m_pendingEdits.erase(stageEdit);
            dropped = true;
        }
    }
    show();
    if (dropped || pendingEdits().size() != shown)
        emit pendingEditsChanged();
}

const SettingRow* SettingTableModel::find(const QString& name) const {
    const int row = rowOfKey(name);
    return row < 0 ? nullptr : &rowAt(row);
}

bool SettingTableModel::stageEdit(const QString& name, const QString& value) {
    const auto* row = find(name);
    if (row == nullptr || row->entry.readOnly)
        return false;
    if (row->entry.value == value)
        m_pendingEdits.remove(name);
    else
        m_pendingEdits[name] = value;
    show();
    emit pendingEditsChanged();
    return true;
}

bool SettingTableModel::revert(const QString& name) {
    const auto* row = find(name);
    if (row == nullptr || row->entry.readOnly || !row->setHere)
        return false;
    m_pendingEdits[name] = std::nullopt;
    show();
    emit pendingEditsChanged();
    return true;
}

void SettingTableModel::drop(const QString& name) {
    if (m_pendingEdits.remove(name) == 0)
        return;
    show();
    emit pendingEditsChanged();
}

void SettingTableModel::dropAll() {
    if (m_pendingEdits.isEmpty())
        return;
    m_pendingEdits.clear();
    show();
    emit pendingEditsChanged();
}

void SettingTableModel::dropAllOf(const client::ConfigResource& resource) {
    if (resource == m_resource)
        dropAll();
    else
        m_elsewhere.remove(placeOf(resource));
}

QList<client::ConfigChange> SettingTableModel::pendingEdits() const {
    QList<client::ConfigChange> changes;
    for (const auto& row : rows())
        if (row.changes)
            changes.append(row.wanted ? client::ConfigChange{client::ConfigChange::Op::Set, row.entry.name, *row.wanted} : client::ConfigChange{client::ConfigChange::Op::Reset, row.entry.name, {}});
    return changes;
}

QHash<QString, QString> SettingTableModel::values(bool withWishes) const {
    QHash<QString, QString> all;
    for (const auto& row : rows()) {
        const auto value = withWishes && row.changes ? (row.wanted ? row.wanted : row.without) : row.entry.value;
        if (value)
            all.insert(row.entry.name, *value);
    }
    return all;
}

void SettingTableModel::show() {
    QList<SettingRow> rows;
    for (const auto& entry : m_entries) {
        SettingRow row{entry,
                       client::isSetOn(m_resource, entry),
                       client::valueWithout(m_resource, entry),
                       m_pendingEdits.contains(entry.name),
                       m_pendingEdits.value(entry.name),
                       m_names.contains(entry.name)};
        rows.append(row);
    }
    setRows(rows);
}

QVariant SettingTableModel::cell(const SettingRow& row, int column, int role) const {
    const auto& entry = row.entry;
    if (role == StateRole)
        return entry.readOnly ? QStringLiteral("off") : row.changes ? QStringLiteral("changed") : row.setHere ? QStringLiteral("set") : QStringLiteral("ok");
    if (role == Qt::ToolTipRole && column == NowColumn)
        return entry.value && !entry.sensitive ? *entry.value : QString();
    // The row is gray, and this says why.
    if (role == Qt::ToolTipRole && entry.readOnly && column != MeaningColumn)
        return tr("Read-only: cannot be changed while brokers are running.");
    if (role == Qt::AccessibleTextRole && entry.readOnly && column == NameColumn)
        return tr("%1, read-only").arg(entry.name);
    if (role != Qt::DisplayRole && role != SortRole)
        return {};
    if (role == SortRole && column == NameColumn)
        return QString(sortRankOf(row) + entry.name);
    switch (column) {
    case NameColumn: return entry.name;
    case NowColumn:
        // A setting that is set has a value, unless client::commonToBrokers() found several.
        if (client::isAllBrokers(m_resource) && !row.changes && !entry.value && !entry.sensitive &&
            entry.source != client::ConfigSource::Default)
            return tr("depends on the broker");
        return settingValueCell(row);
    case SourceColumn:
        return entry.source == client::ConfigSource::Default ? QString() : sourceText(entry.source);
    case MeaningColumn: return settingGuide(entry.name).meaning;
    default: return {};
    }
}

} // namespace models::topics
