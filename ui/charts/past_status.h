#pragma once
// A few words while the past is being read or is incomplete, with the buttons that steer the reading. The tooltip has
// its cost.

#include "models/activity/past_request.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

namespace ui::widgets {
class Button;
class PlainLabel;
} // namespace ui::widgets

namespace ui::charts {

class PastStatus : public QWidget {
public:
    /// It follows `request` by itself, and keeps its height while it has nothing to say.
    PastStatus(models::activity::PastRequest* request, QWidget* parent);

    /// Shows this until the request changes.
    void showState(models::activity::PastRequest::State state, const models::past::Budget& budget,
                   const models::Error& error = {});

private:
    void follow();

    QPointer<models::activity::PastRequest> m_request;
    widgets::PlainLabel* m_text;
    widgets::Button* m_cancel = nullptr;
    widgets::Button* m_resume = nullptr;
    widgets::Button* m_tiered = nullptr;
    QTimer m_patience; ///< A brief reading, such as that of the newest step, is not announced.
};

} // namespace ui::charts
