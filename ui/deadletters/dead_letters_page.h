#pragma once
// Messages that a consumer could not process: what went wrong, what became of each, and the way back to their topics.
// The Location's name is the topic, or one that has a single dead-letter topic. The view's key "selected" is a letter's
// partition and offset, as in "0:17", and "in" is its topic if that is another. The key "selection" names letters in
// the SelectionStore, whose plan then opens.

#include "models/deadletters/letter_plan.h"
#include "models/replay/selection.h"
#include "ui/deadletters/dead_letter_tables.h"
#include "ui/shell/page.h"
#include "ui/shell/saved_places.h"

#include <QPointer>

namespace models::changes {
class ChangeService;
}
namespace models::masking {
class ClusterMasks;
}
namespace models::session {
class ClusterSession;
}
namespace ui::changes {
class ChangeFlow;
class ReproduceCommand;
} // namespace ui::changes
namespace ui::messages {
class FetchingInspector;
}
namespace ui::widgets {
class StateStack;
}

namespace ui::deadletters {

class CausesCard;
class LetterDetails;
class LetterFeed;
class LetterList;
class Resending;
class ResendView;

struct DeadLettersTools {
    models::JobRunner* jobs = nullptr;
    models::changes::ChangeService* changes = nullptr;
    const models::replay::SelectionStore* selections = nullptr;
    std::shared_ptr<models::store::Database> database; ///< Without it nothing is sent, because it could not be resumed.
    models::masking::ClusterMasks* masks = nullptr;    ///< It is null if the cluster can have no masking rules.
};

class DeadLettersPage : public shell::Page, public shell::SavesPlace {
    Q_OBJECT
public:
    DeadLettersPage(shell::PageContext& context, models::session::ClusterSession* session, DeadLettersTools tools,
                    QWidget* parent = nullptr);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] models::Certainty certainty() const override;
    [[nodiscard]] shell::Pill banner() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] QWidget* firstFocus() override;
    [[nodiscard]] shell::Location placeToSave() const override;
    [[nodiscard]] QString saveRefusal() const override;
    void noteSaved(const QString& name) override;
    void openSaved(const shell::Location& place) override;

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    // dead_letters_page.cpp
    void makeCards();
    void makeDetails(QWidget* parent);
    void followCluster();
    /// The topic whose messages are to be listed.
    [[nodiscard]] QString topicToList() const;
    void catchUp();
    /// Drops everything that was read, because the topic or the masking rules have changed.
    void forget();
    void read();
    void takeListing();
    void untickSentSince(const Listing& before);
    void showLetter(const QString& place);
    void showDetails();
    void arrangeSide();
    /// Moves the plan between its card and a dialog when the width requires it.
    void fitPlanView();
    [[nodiscard]] bool isNarrow() const;
    /// The dead letter in the inspector.
    [[nodiscard]] std::optional<models::deadletters::Letter> current() const;
    void showState();
    void showNoLetters();

    // dead_letters_actions.cpp
    void makeActions();
    void makeTopicActions();
    void updateActions();
    void offerReproduction();
    [[nodiscard]] QStringList relatedTopics() const;
    void openRelated();
    void openInMessages();
    void editAndSend();
    void nameHeaders();
    /// Without `selected`, it takes the ticked rows, or else all that are listed.
    void copyForTicket(const QStringList& selected);
    void openPlan();
    void planSelection(const models::replay::Selection& selection);
    void showPlanView();
    void followPlan();
    void showLeftOut(const models::deadletters::LeftOutLetters& letters);
    void includeLeftOut();

    // saved_repair.cpp
    void planWantedRepair();

    models::session::ClusterSession* m_session;
    DeadLettersTools m_tools;
    shell::Location m_place;
    QString m_topic; ///< The topic that is listed.
    changes::ChangeFlow* m_flow;
    LetterFeed* m_feed;
    Resending* m_resending;
    ListingPtr m_listing = std::make_shared<const Listing>(); ///< What the cards show.
    widgets::StateStack* m_stack = nullptr;
    CausesCard* m_causes = nullptr;
    LetterList* m_list = nullptr;
    QWidget* m_side = nullptr; ///< It holds the inspector, or else the plan.
    LetterDetails* m_details = nullptr;
    messages::FetchingInspector* m_inspector = nullptr;
    QPointer<ResendView> m_planView;
    shell::Action *m_send = nullptr, *m_edit = nullptr, *m_open = nullptr, *m_copy = nullptr;
    shell::Action *m_again = nullptr, *m_readAll = nullptr, *m_related = nullptr, *m_nameHeaders = nullptr;
    shell::Action* m_ticket = nullptr;
    changes::ReproduceCommand* m_reproduce = nullptr;
    std::optional<models::deadletters::DeadLetter> m_failure; ///< That of the letter in the inspector.
    QAction* m_include = nullptr;
    models::deadletters::LeftOutLetters::Reason m_shownReason = {}; ///< Why the letters that Show lists are left out.
    QString m_registryUrl;                                          ///< The session's, when the topic was read.
    QString m_wantedLetter;                                         ///< It is selected as soon as it has been read.
    QString m_wantedTopic;                                          ///< The topic that this letter is in.
    std::optional<models::replay::Selection> m_wantedSelection;     ///< It is planned as soon as it has been read.
    shell::Location m_wantedRepair;                                 ///< So is this saved repair.
    QString m_chosenLetter;    ///< Among the dead letters of the selected message, the one that the user asked for.
    QString m_inspectedLetter; ///< The place that the inspector was last given.
    bool m_readsAll = false;
};

} // namespace ui::deadletters
