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
    case Outcome::Incomplete:
        return u"warning"_s;
    case Outcome::Intended:
        break;
    }
    return u"off"_s;
}

QVariant cellOf(const AuditRow& row, int column, int role) {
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
    case AuditTableModel::SentenceColumn:
        return row.sentence;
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

/// Adds the candidates whose shown texts have all words of the query. The result is newest first.
QList<AuditRow> withMatchingRows(QList<AuditRow> rows, const QList<AuditRow>& candidates, const AuditQuery& query) {
    const QStringList words = query.words.split(u' ', Qt::SkipEmptyParts);
    for (const auto& row : candidates) {
        const QString shown = QStringList{row.sentence, row.actor, row.clusterName, outcomeText(row)}.join(u' ');
        if (std::ranges::all_of(words,
                                [&shown](const QString& word) { return shown.contains(word, Qt::CaseInsensitive); }))
            rows.append(row);
    }
    std::ranges::sort(rows, std::greater(), &AuditRow::id);
    rows.erase(std::ranges::unique(rows, {}, &AuditRow::id).begin(), rows.end());
    return rows.mid(0, query.count);
}

} // namespace

AuditTableModel::AuditTableModel(AuditLog* log, const operations::Registry* registry, QObject* parent)
    : SnapshotTableModel({{u"time"_s, tr("Time")},
                          {u"actor"_s, tr("User")},
                          {u"change"_s, tr("Change")},
                          {u"outcome"_s, tr("Outcome")},
                          {u"cluster"_s, tr("Cluster")},
                          {.id = u"action"_s, .title = tr("Action"), .shownAtFirst = false},
                          {.id = u"target"_s, .title = tr("Target"), .shownAtFirst = false},
                          {.id = u"principal"_s,
                           .title = tr("Principal"),
                           .toolTip = tr("The identity with which Samsa logged in to Kafka, if it is known"),
                           .shownAtFirst = false},
                          {.id = u"detail"_s, .title = tr("Details"), .shownAtFirst = false},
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
    ++m_request;
    read(m_query, [this](const QList<AuditRow>& stored) {
        if (m_query.words.isEmpty() || !m_wording)
            return showRows(stored);
        // The log does not store the sentences, so the newest entries are searched for them here.
        AuditQuery all = m_query;
        all.words.clear();
        read(all,
             [this, stored](const QList<AuditRow>& newest) { showRows(withMatchingRows(stored, newest, m_query)); });
    });
}

void AuditTableModel::read(const AuditQuery& query, const Found& found) {
    task::then(m_log->find(query), this, [this, found, request = m_request](const Result<QList<AuditEntry>>& entries) {
        if (request != m_request)
            return;
        if (!entries) {
            emit failed(entries.error());
            return;
        }
        QList<AuditRow> rows;
        for (AuditEntry entry : *entries) {
            entry.kindTitle = kindText(m_registry, entry.kind);
            rows.append({entry, m_wording ? m_wording(entry) : entry.kindTitle});
        }
        found(rows);
    });
}

void AuditTableModel::showRows(const QList<AuditRow>& rows) {
    m_answered = true;
    setRows(rows);
    emit answered();
}

const AuditEntry* AuditTableModel::find(const QString& key) const {
    const int row = rowOfKey(key);
    return row < 0 ? nullptr : &rowAt(row);
}

QString AuditTableModel::keyOf(const AuditRow& row) const {
    return QString::number(row.id);
}

} // namespace models::audit
