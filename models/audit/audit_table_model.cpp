#include "models/audit/audit_table_model.h"

#include "models/audit/entry_text.h"
#include "models/base/format.h"
#include "models/base/future_then.h"
#include "models/base/time_role.h"

namespace models::audit {
namespace {

using namespace Qt::StringLiterals;

/// A change of many lines in one: the table has one line a row.
QString inOneLine(QString text) {
    return text.replace(u'\n', u"; "_s);
}

QString stateOf(const AuditEntry& entry) {
    if (entry.undoneBy != 0)
        return u"off"_s;
    switch (entry.outcome) {
    case Outcome::Done:
        return u"ok"_s;
    case Outcome::Failed:
        return u"error"_s;
    case Outcome::Unknown:
    case Outcome::Refused:
        return u"warning"_s;
    case Outcome::Intended:
        break;
    }
    return u"off"_s;
}

QVariant cellOf(const AuditEntry& row, int column, int role) {
    switch (role) {
    case StateRole:
        return stateOf(row);
    case kTimeRole:
        return row.startedMs;
    case SortRole:
        if (column == AuditTableModel::TimeColumn)
            return row.id;
        [[fallthrough]];
    case Qt::DisplayRole:
        break;
    default:
        return {};
    }
    switch (column) {
    case AuditTableModel::TimeColumn:
        return format::dateTime(row.startedMs).section(u'.', 0, 0);
    case AuditTableModel::ClusterColumn:
        return row.clusterName;
    case AuditTableModel::ActionColumn:
        return row.kindTitle;
    case AuditTableModel::TargetColumn:
        return inOneLine(row.target);
    case AuditTableModel::OutcomeColumn:
        return outcomeText(row);
    case AuditTableModel::DetailColumn:
        return inOneLine(detailText(row));
    case AuditTableModel::ActorColumn:
        return row.actor;
    case AuditTableModel::BeforeColumn:
        return inOneLine(row.before);
    case AuditTableModel::AfterColumn:
        return inOneLine(row.after);
    case AuditTableModel::CommandColumn:
        return inOneLine(row.command);
    case AuditTableModel::PrincipalColumn:
        return row.principal;
    case AuditTableModel::ViaColumn:
        return row.via;
    case AuditTableModel::SamsaCommandColumn:
        return inOneLine(row.samsaCommand);
    case AuditTableModel::IdColumn:
        return role == SortRole ? QVariant(row.id) : QVariant(QString::number(row.id));
    default:
        return {};
    }
}

} // namespace

AuditTableModel::AuditTableModel(AuditLog* log, const operations::Registry* registry, QObject* parent)
    : SnapshotTableModel({{u"time"_s, tr("Time")},
                          {u"cluster"_s, tr("Cluster")},
                          {u"action"_s, tr("Action")},
                          {u"target"_s, tr("Target")},
                          {u"outcome"_s, tr("Outcome")},
                          {u"actor"_s, tr("User")},
                          {.id = u"principal"_s,
                           .title = tr("Principal"),
                           .toolTip = tr("The identity with which Samsa logged in to Kafka, if it is known")},
                          {u"detail"_s, tr("Details")},
                          {.id = u"before"_s, .title = tr("Before"), .shownAtFirst = false},
                          {.id = u"after"_s, .title = tr("After"), .shownAtFirst = false},
                          {.id = u"command"_s, .title = tr("Kafka command"), .shownAtFirst = false},
                          {.id = u"samsaCommand"_s, .title = tr("Samsa command"), .shownAtFirst = false},
                          {.id = u"via"_s, .title = tr("Made from"), .shownAtFirst = false},
                          {.id = u"id"_s, .title = tr("ID"), .numeric = true, .shownAtFirst = false}},
                         parent)
    , m_log(log)
    , m_registry(registry) {
    setCellFunction(cellOf);
    if (log != nullptr)
        connect(log, &AuditLog::changed, this, &AuditTableModel::refresh);
    refresh();
}

void AuditTableModel::setCluster(const QString& clusterKey) {
    auto query = m_query;
    query.clusterKey = clusterKey;
    setQuery(query);
}

void AuditTableModel::setQuery(const AuditQuery& query) {
    m_query = query;
    m_answered = false;
    refresh();
}

void AuditTableModel::refresh() {
    if (m_log == nullptr)
        return;
    const auto request = ++m_request;
    task::then(m_log->find(m_query), this, [this, request](const Result<QList<AuditEntry>>& entries) {
        if (request != m_request)
            return;
        if (!entries) {
            emit failed(entries.error());
            return;
        }
        m_answered = true;
        auto rows = *entries;
        for (auto& row : rows)
            row.kindTitle = kindText(m_registry, row.kind);
        setRows(rows);
        emit answered();
    });
}

const AuditEntry* AuditTableModel::find(const QString& key) const {
    const int row = rowOfKey(key);
    return row < 0 ? nullptr : &rowAt(row);
}

QString AuditTableModel::keyOf(const AuditEntry& row) const {
    return QString::number(row.id);
}

} // namespace models::audit
