#pragma once
// The sign of work while a plan is being made. It appears at the bottom of a page if planning takes more than a moment,
// and leaves the page usable. It is also the receiver of the plan, so deleting it cancels the request.

#include "ui/shell/location.h"
#include "ui/widgets/card.h"

#include <QPointer>

namespace ui::changes {

class PlanProgress : public widgets::Card {
    Q_OBJECT
public:
    explicit PlanProgress(QWidget* page);

    /// Whether the user has left the page, or has opened a dialog, since the request.
    [[nodiscard]] bool hasUserMovedOn() const;
    [[nodiscard]] bool isCancelled() const { return m_cancelled; }
    /// Takes it away for good. A plan that arrives afterwards must be ignored.
    void cancel();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void place();

    shell::Location m_place;
    bool m_wasVisible;
    bool m_cancelled = false;
    QList<QPointer<QWidget>> m_dialogs; ///< The dialogs that existed at the request.
};

} // namespace ui::changes
