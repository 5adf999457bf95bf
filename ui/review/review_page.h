#pragma once
// The trouble that has not happened yet. The view's keys are "finding", the ID of the chosen one, and "show", which is
// "accepted" for the accepted findings.

#include "ui/shell/page.h"

#include <QPointer>

class QScrollArea;

namespace models::changes {
class ChangeService;
}
namespace models::review {
class Reviewer;
struct Finding;
} // namespace models::review
namespace models::session {
class ClusterSession;
}
namespace ui::changes {
class ChangeFlow;
}
namespace ui::widgets {
class Card;
class PlainLabel;
class SegmentedChoice;
class StateStack;
} // namespace ui::widgets

namespace ui::review {

class FindingList;
class FindingPanel;

class ReviewPage : public shell::Page {
    Q_OBJECT
public:
    ReviewPage(shell::PageContext& context, models::session::ClusterSession* session,
               models::changes::ChangeService* changes, models::review::Reviewer* reviewer, QWidget* parent);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] models::Certainty certainty() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] QWidget* firstFocus() override;

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeHeadlineCard(QWidget* parent);
    QWidget* makeListCard(QWidget* parent);
    void makeActions();
    void showState();
    void showReview();
    void showChosen();
    void choose(const QString& id);
    void scrollToChosen();
    void refreshActions();
    void reviewBeforeFix();
    void startFix(const QString& id);
    void acceptOrReopen();
    void saveReport();
    /// Beside the list, the panel shows the first finding until one is chosen. It is null if there is no panel.
    [[nodiscard]] const models::review::Finding* shownFinding() const;
    [[nodiscard]] bool hasFocusInside() const;

    models::session::ClusterSession* m_session;
    models::review::Reviewer* m_reviewer;
    changes::ChangeFlow* m_flow;
    widgets::StateStack* m_stack = nullptr;
    widgets::PlainLabel* m_headline = nullptr;
    widgets::PlainLabel* m_detail = nullptr;
    widgets::SegmentedChoice* m_filter = nullptr;
    QScrollArea* m_scroll = nullptr;
    FindingList* m_list = nullptr;
    QWidget* m_foot = nullptr;
    widgets::PlainLabel* m_notChecked = nullptr;
    widgets::Card* m_panelCard = nullptr;
    QPointer<FindingPanel> m_panel;
    shell::Action* m_again = nullptr;
    shell::Action* m_save = nullptr;
    shell::Action* m_fix = nullptr;
    shell::Action* m_accept = nullptr;
    QString m_chosenId;
    QString m_idToFix; ///< Its plan opens when the running review has ended.
    bool m_showsAccepted = false;
    bool m_isNarrow = false;
    bool m_isScrollDue = false; ///< A link names a finding that has not been shown yet.
};

} // namespace ui::review
