#include "ui/charts/past_status.h"

#include "models/base/format.h"
#include "ui/charts/text.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"

#include <QHBoxLayout>

namespace ui::charts {

using models::activity::PastRequest;

namespace {

constexpr int kBriefReadingMs = 600;

QString costText(const models::past::Cost& cost) {
    return Text::tr("%1 request(s) and %2", nullptr, widgets::many(cost.requests))
        .arg(models::format::count(cost.requests), models::format::bytes(cost.bytes));
}

QString stateText(PastRequest::State state, const models::past::Budget& budget, const models::Error& error) {
    switch (state) {
    case PastRequest::State::Waiting:
        return {};
    case PastRequest::State::Reading:
        return Text::tr("Loading earlier activity…");
    case PastRequest::State::Cancelled:
        return Text::tr("Loading earlier activity was cancelled.");
    case PastRequest::State::Failed:
        return Text::tr("Samsa could not load earlier activity, and will try again. %1").arg(shell::whatFailed(error));
    case PastRequest::State::Done:
        break;
    }
    if (budget.hasRunOut)
        return Text::tr("A part of this period is not loaded.");
    return budget.hasLeftTieredStorage ? Text::tr("A part of this period is only in tiered storage.") : QString();
}

} // namespace

PastStatus::PastStatus(PastRequest* request, QWidget* parent)
    : QWidget(parent)
    , m_request(request)
    , m_text(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Tertiary)) {
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(theme::kGap);
    layout->addWidget(m_text->shrinkable());
    const auto addButton = [&](const QString& text, theme::ButtonKind kind, void (PastRequest::*command)()) {
        auto* action = widgets::localAction(this, text, [this, command] {
            if (m_request)
                (m_request.data()->*command)();
        });
        auto* button = (new widgets::Button(action, kind, this))->small();
        layout->addWidget(button);
        return button;
    };
    m_cancel = addButton(Text::tr("Cancel"), theme::ButtonKind::Quiet, &PastRequest::cancel);
    m_resume = addButton(Text::tr("Continue reading"), theme::ButtonKind::Normal, &PastRequest::resume);
    m_tiered =
        addButton(Text::tr("Include tiered storage"), theme::ButtonKind::Normal, &PastRequest::includeTieredStorage);
    layout->addStretch(1);
    setMinimumHeight(m_resume->sizeHint().height());
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);

    const auto showRequest = [this] {
        if (m_request)
            showState(m_request->state(), m_request->budget(), m_request->error());
    };
    m_patience.setSingleShot(true);
    m_patience.setInterval(kBriefReadingMs);
    connect(&m_patience, &QTimer::timeout, this, showRequest);
    connect(request, &PastRequest::changed, this, &PastStatus::follow);
    showRequest();
}

void PastStatus::follow() {
    if (m_request->state() != PastRequest::State::Reading || !m_text->text().isEmpty()) {
        m_patience.stop();
        showState(m_request->state(), m_request->budget(), m_request->error());
    } else if (!m_patience.isActive()) {
        m_patience.start();
    }
}

void PastStatus::showState(PastRequest::State state, const models::past::Budget& budget, const models::Error& error) {
    const bool isDone = state == PastRequest::State::Done;
    const bool isFailed = state == PastRequest::State::Failed;
    const bool canResume = state == PastRequest::State::Cancelled || (isDone && budget.hasRunOut);
    m_text->setText(stateText(state, budget, error));
    m_text->setInk(isFailed || canResume ? theme::Ink::Warn : theme::Ink::Tertiary);
    m_cancel->setVisible(state == PastRequest::State::Reading || isFailed);
    m_resume->setVisible(canResume);
    m_tiered->setVisible(isDone && budget.hasLeftTieredStorage && !budget.allowsTieredStorage);
    const QString spending = Text::tr("This view may use up to %1. So far it has used %2.")
                                 .arg(costText(budget.limit), costText(budget.spent));
    setToolTip(m_text->text().isEmpty() ? QString() : spending);
    setAccessibleDescription(toolTip());
}

} // namespace ui::charts
