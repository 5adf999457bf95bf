#pragma once
// A cluster's saved templates and its history of sent drafts, in samsa.db. The functions block, so only workers call
// them.

#include "models/compose/draft.h"

namespace models::store {
class Database;
}

namespace models::compose {

enum class TemplateKind { Compose, Copy, Repair };

struct SavedTemplate {
    qint64 id = 0;
    QString name = {};
    QString topic = {};
    QJsonObject form = {}; ///< Draft::toJson(), the Copy page's form, or the edits of a repair.
    qint64 updatedMs = 0;
    bool operator==(const SavedTemplate&) const = default;
};

/// Sorted by name.
Result<QList<SavedTemplate>> listTemplates(store::Database& database, const QString& clusterKey, TemplateKind kind);
/// Replaces the template that has the same name, and returns the ID. It ignores `id` and `updatedMs`.
Result<qint64> saveTemplate(store::Database& database, const QString& clusterKey, TemplateKind kind,
                            const SavedTemplate& saved);
/// AlreadyExists if another template has that name.
Result<void> renameTemplate(store::Database& database, qint64 id, const QString& name);
Result<void> removeTemplate(store::Database& database, qint64 id);

/// Where a message that was sent alone has arrived.
struct SentMessage {
    int partition = 0;
    qint64 offset = 0;
    QString key = {};   ///< One short line for people. It is empty if the key is null or not known.
    QString value = {}; ///< One line with what its placeholders became. It is empty if the draft has none.
    bool operator==(const SentMessage&) const = default;
};

struct HistoryEntry {
    qint64 id = 0;
    QString name = {}; ///< The template's name; it may be empty.
    QString topic = {};
    std::optional<Draft> draft = {}; ///< Empty if it was too large to keep.
    qint64 atMs = 0;
    qint64 wanted = 0;
    qint64 sent = 0;      ///< It is less than `wanted` if sending was stopped or failed.
    QString problem = {}; ///< Why it failed; empty if it finished or was stopped.
    std::optional<SentMessage> message = {};
    bool operator==(const HistoryEntry&) const = default;
};

inline constexpr int kHistoryMax = 200; ///< For each cluster. Older entries are dropped.

/// Newest first.
Result<QList<HistoryEntry>> listHistory(store::Database& database, const QString& clusterKey);
/// SendMessages calls it.
Result<void> addToHistory(store::Database& database, const QString& clusterKey, const HistoryEntry& entry);
Result<void> clearHistory(store::Database& database, const QString& clusterKey);

} // namespace models::compose
