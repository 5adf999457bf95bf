#pragma once
// Messages that a consumer could not process: what went wrong, how often, and since when; the stack trace of each; and
// the way back to where they came from. The Location's name is the topic, or one that has a single dead-letter topic.
// The view's key "selected" is a letter's partition and offset, as in "0:17", and "in" is its topic if that is another.

#include "models/base/job.h"
#include "models/deadletters/letter_reader.h"
#include "models/replay/selection.h"
#include "ui/deadletters/dead_letter_tables.h"
#include "ui/shell/page.h"

#include <QPointer>

class QLineEdit;

namespace models::masking {
class ClusterMasks;
}
namespace models::session {
class ClusterSession;
}
namespace ui::messages {
class FetchingInspector;
}
namespace ui::widgets {
class Card;
class StateStack;
class TableView;
} // namespace ui::widgets

namespace ui::deadletters {

class LetterDetails;

/// What app/ gives. Without selections nothing is sent back, without a database nothing is marked.
struct DeadLettersTools {
    models::JobRunner* jobs = nullptr;
    models::replay::SelectionStore* selections = nullptr;
    std::shared_ptr<models::store::Database> database;
    models::masking::ClusterMasks* masks = nullptr;
};

class DeadLettersPage : public shell::Page {
    Q_OBJECT
public:
    DeadLettersPage(shell::PageContext& context, models::session::ClusterSession* session, DeadLettersTools tools,
                    QWidget* parent = nullptr);
    ~DeadLettersPage() override;

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] models::Certainty certainty() const override;
    [[nodiscard]] shell::Pill banner() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] QWidget* firstFocus() override;

    /// What was read, and which of it was sent back.
    void setLetters(const models::deadletters::Letters& letters, const QList<models::replay::SentBack>& sent);

    /// Reloads which letters were sent back.
    void readMarks();

protected:
    void showEvent(QShowEvent* event) override;

private:
    void makeActions();
    void makeLetterList(QWidget* parent);
    void makeDetails(QWidget* parent);
    void arrangeDetails();
    void fitColumns(bool anyWasSent);
    [[nodiscard]] qsizetype leaderlessCount() const;
    /// The topic whose messages are to be listed.
    [[nodiscard]] QString topicToList() const;
    void catchUp();
    /// Drops everything that was read, because the topic or the masking rules have changed.
    void forget();
    void read();
    [[nodiscard]] models::deadletters::LetterSource sourceNow() const;
    [[nodiscard]] bool waitsForMasks() const;
    [[nodiscard]] QStringList relatedTopics() const;
    void openRelated();
    void showNoLetters(const QStringList& related);
    void refresh();
    void fillLetters();
    void showDetails();
    void sendBack();
    void editAndSend();
    [[nodiscard]] QList<models::deadletters::Letter>
    chosen() const; ///< the selected messages, or those of the selected groups that were not sent back
    /// Returns null unless exactly one letter is selected.
    [[nodiscard]] const models::deadletters::Letter* current() const;

    models::session::ClusterSession* m_session;
    DeadLettersTools m_tools;
    shell::Location m_place;
    QString m_topic; ///< The topic that is listed.
    QLineEdit* m_filter = nullptr;
    models::deadletters::Letters m_letters;
    SentMarks m_marks;
    GroupTable* m_groups;
    LetterTable* m_rows;
    widgets::TableView* m_groupView;
    widgets::TableView* m_letterView = nullptr;
    widgets::StateStack* m_stack;
    LetterDetails* m_details = nullptr;
    messages::FetchingInspector* m_inspector = nullptr;
    shell::Action* m_readAll = nullptr;
    shell::Action* m_related = nullptr;
    shell::Action* m_send = nullptr;
    shell::Action* m_edit = nullptr;
    shell::Action* m_open = nullptr;
    shell::Action* m_copy = nullptr;
    shell::Action* m_again = nullptr;
    QPointer<models::Job> m_job;
    std::optional<models::Error> m_error;
    QString m_read;                             ///< the topic that the letters are of
    models::deadletters::LetterSource m_source; ///< How the listed letters were read.
    QString m_registryUrl;                      ///< The one that the session had when the topic was read.
    QString m_wantedLetter;                     ///< It is selected as soon as it has been read.
    QString m_wantedTopic;                      ///< The topic that this letter is in.
    qsizetype m_leaderless = 0;                 ///< The partitions without a leader when the topics last changed.
    bool m_readsAll = false;
    bool m_reading = false;
    bool m_showsFailure = false;
    quint64 m_run = 0; ///< of reading: what an older one still tells is dropped
};

} // namespace ui::deadletters
