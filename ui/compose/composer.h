#pragma once
// The drafts of one tab, one for each topic, and all that is derived from the current one: its schemas, problems and
// preview. Widgets change the draft only through edit() and redraw themselves from changed(), so the draft is always
// what is on screen. Use it on the interface thread.

#include "models/compose/editing.h"
#include "models/compose/next_message.h"
#include "ui/compose/open_draft.h"
#include "ui/compose/original_message.h"

#include <QHash>
#include <QObject>
#include <array>

class QTimer;

namespace models::masking {
class ClusterMasks;
}
namespace models::session {
class ClusterSession;
}
namespace ui::shell {
class PageContext;
}

namespace ui::compose {

struct DraftCheck {
    QList<models::compose::Problem> problems = {};
    models::compose::Preview preview = {};
    QStringList keyFields = {};
    models::compose::NextMessage next = {};
    Draft draft = {};                        ///< The one that was checked.
    std::optional<QStringList> changes = {}; ///< From the original message, if there is one to compare with.
};

/// Why a stored message is read.
enum class Purpose {
    Compare, ///< The draft that started from it stays as it is.
    Repair,  ///< It becomes the draft.
    Update,  ///< It becomes the draft, but is sent with the current time.
    Delete,  ///< The draft is a tombstone for its key.
};

class Composer : public QObject {
    Q_OBJECT
public:
    static constexpr int kPreviewRows = 4;

    /// `database` and `masks` may be null.
    Composer(shell::PageContext& context, models::session::ClusterSession* session,
             std::shared_ptr<models::store::Database> database, models::masking::ClusterMasks* masks, QObject* parent);

    [[nodiscard]] const OpenDraft& current() const { return m_current; }
    [[nodiscard]] const Draft& draft() const { return m_current.draft; }
    /// It changes when another draft becomes the current one.
    [[nodiscard]] quint64 draftNumber() const { return m_draftNumber; }
    /// The tab's draft for this topic, unless it has none or only a blank one.
    [[nodiscard]] std::optional<OpenDraft> draftFor(const QString& topic) const;
    [[nodiscard]] bool hasUnsentDraft() const;
    [[nodiscard]] qint64 savedMs() const { return m_savedMs; }
    /// Whether drafts and sent messages of this cluster reach the disk.
    [[nodiscard]] bool storesContent() const;
    [[nodiscard]] models::client::ClientConfig config() const;

    /// Switches to the topic's draft, or starts one.
    void showTopic(const QString& topic);
    /// Makes this the current draft, in place of the one that its topic had.
    void replace(const OpenDraft& draft);
    void startBlank(const QString& topic);
    void discard(const QString& topic);
    void edit(const std::function<void(Draft&)>& change);
    void editOpen(const std::function<void(OpenDraft&)>& change);
    void setTimestamp(const QString& text);
    /// Replaces the part's text with a sample once the schema has arrived, unless the user wrote that text.
    void chooseSchema(bool ofKey, const models::sending::SchemaChoice& choice);
    /// Records that `sent` was handed over for sending. Its sequences continue after it.
    void noteSending(const Draft& sent);
    /// Records that only `arrived` of those messages arrived.
    void noteOutcome(const Draft& sent, qint64 arrived);

    /// Whether masking rules apply to the topic, or are not known.
    [[nodiscard]] bool isMasked(const QString& topic) const;
    /// Whether masking rules apply to the message, or are not known.
    [[nodiscard]] bool isMasked(const models::compose::DraftOrigin& origin, const QString& targetTopic) const;
    /// Whether they apply to the draft's topic, or to the message that it started from.
    [[nodiscard]] bool isMasked(const Draft& draft) const;
    /// Reads a stored message and makes it the current draft. The caller has asked for permission if it is masked.
    /// An update of a key's value is sent with the current time, and a repair with the original's. An update is
    /// given up if the user edits the draft before the message has been read.
    void editMessage(const models::compose::DraftOrigin& origin, Purpose purpose);
    [[nodiscard]] bool isReadingOriginal() const { return m_readingOriginal; }
    [[nodiscard]] const std::optional<OriginalMessage>& original() const { return m_original; }

    /// Loads what the draft needs, if that is missing or has failed.
    void resume();
    /// Reloads if the registry's address has changed. A local cluster's registry starts after its brokers.
    void followRegistry();
    /// Reads the topic, its schemas and the subjects again.
    void reload();
    [[nodiscard]] bool isLoading() const { return m_loading; }
    [[nodiscard]] bool isSlow() const { return m_slow; }
    [[nodiscard]] const std::optional<models::Error>& loadError() const { return m_loadError; }
    /// It is null until the current draft's topic and schemas are loaded.
    [[nodiscard]] models::compose::DestinationPointer destination() const;
    [[nodiscard]] const QStringList& subjects() const { return m_subjects; }

    /// The last check. It is that of an earlier text unless isChecked() is true.
    [[nodiscard]] const DraftCheck& check() const { return m_check; }
    [[nodiscard]] bool isChecked() const { return m_checkedRevision == m_revision; }
    /// That of the last check, unless the key has been changed since. Its key is then unknown.
    [[nodiscard]] const models::compose::NextMessage& next() const;
    [[nodiscard]] QString timestampProblem() const;

signals:
    void changed();
    /// editMessage() has found a dead letter of a masked topic, and has not opened it. isMasked() now says so.
    void foundMaskedLetter(const models::compose::DraftOrigin& origin, Purpose purpose);

private:
    void restore();
    void store(const OpenDraft& open);
    void makeCurrent(const OpenDraft& draft, const std::optional<OriginalMessage>& original = {});
    void update(int checkDelayMs);
    void load();
    void takeLoaded(const models::Result<models::compose::StartedDraft>& loaded, bool started);
    void takeStart(const Draft& started);
    void loadSubjects();
    void readOriginalOf(const models::compose::DraftOrigin& origin, Purpose purpose);
    void protectMaskedDrafts();
    void startCheck();

    shell::PageContext& m_context;
    models::session::ClusterSession* m_session;
    std::shared_ptr<models::store::Database> m_database;
    models::masking::ClusterMasks* m_masks;
    QSet<QString> m_topicsWithMaskedLetters;
    OpenDraft m_current = OpenDraft::of({});
    QHash<QString, OpenDraft> m_drafts; ///< By topic. It includes the current draft unless that is blank.
    quint64 m_draftNumber = 0;
    quint64 m_editCount = 0;
    qint64 m_savedMs = 0;

    models::compose::DestinationPointer m_destination;
    std::optional<models::Error> m_loadError;
    QString m_registryUrl;
    QStringList m_subjects;
    quint64 m_loadNumber = 0; ///< Answers to earlier requests are dropped.
    quint64 m_subjectsNumber = 0;
    bool m_loading = false;
    bool m_slow = false;
    bool m_needsStart = false;
    std::array<std::optional<QString>, 2> m_replaceable; ///< For value and key: the text that a sample may replace.
    QTimer* m_slowTimer;

    std::optional<OriginalMessage> m_original;
    bool m_readingOriginal = false;

    DraftCheck m_check;
    quint64 m_revision = 1;
    quint64 m_checkedRevision = 0;
    bool m_checking = false;
    QTimer* m_checkTimer;
};

} // namespace ui::compose
