#include "ui/groups/alert_dialog.h"

#include "models/alerts/alert_changes.h"
#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/base/typed_words.h"
#include "models/groups/alert_service.h"
#include "models/topics/typed_number.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QVBoxLayout>

namespace ui::groups {

using models::groups::LagRule;
using Measure = LagRule::Measure;
namespace format = models::format;

AlertDialog::AlertDialog(const models::groups::AlertService* alerts, changes::ChangeFlow& flow, const QString& group,
                         const QString& now, QWidget* near)
    : Dialog(tr("Lag alert"),
             tr("Samsa notifies you when %1 falls behind, and again when it has caught up. Samsa must be running and "
                "connected to the cluster.")
                 .arg(group),
             near)
    , m_group(group) {
    const auto* known = alerts->find(group);
    const LagRule rule = known != nullptr ? known->rule() : LagRule{group, Measure::Messages, 10'000, 60'000};
    auto* form = widgets::formLayout();
    m_measure = new QComboBox(this);
    m_measure->setAccessibleName(tr("Based on"));
    m_measure->addItem(tr("unread messages"), static_cast<int>(Measure::Messages));
    m_measure->addItem(tr("age of the oldest unread message"), static_cast<int>(Measure::Seconds));
    m_measure->setCurrentIndex(rule.measure == Measure::Seconds ? 1 : 0);
    form->addRow(tr("Based on"), m_measure);
    m_threshold = new QLineEdit(models::localDuration(models::alerts::typedThreshold(rule)), this);
    m_threshold->setAccessibleName(tr("More than"));
    widgets::setMono(m_threshold);
    form->addRow(tr("More than"), m_threshold);
    m_length = new QLineEdit(models::localDuration(models::alerts::typedDuration(rule.forMs)), this);
    m_length->setAccessibleName(tr("For at least"));
    m_length->setPlaceholderText(tr("5 min, 30 s, 0"));
    widgets::setMono(m_length);
    form->addRow(tr("For at least"), m_length);
    body()->addLayout(form);
    m_validationLabel = new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary);
    m_validationLabel->setWordWrap(true);
    body()->addWidget(m_validationLabel);
    setFooterText(now);
    connect(&flow, &QObject::destroyed, this, &Dialog::dismiss);
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    if (known != nullptr)
        addChoice(tr("Remove"), theme::ButtonKind::Normal, [this, &flow, rule] {
            flow.start(models::alerts::AlterRules{.remove = {rule}}, false);
            dismiss();
        });
    m_save = addChoice(tr("Set alert"), theme::ButtonKind::Primary, [this, &flow] {
        if (const auto wish = wanted()) {
            flow.start(models::alerts::AlterRules{.set = {*wish}}, false);
            dismiss();
        }
    });
    connect(m_measure, &QComboBox::currentIndexChanged, this, [this] {
        m_threshold->setText(m_measure->currentIndex() == 0 ? QStringLiteral("10000")
                                                            : models::format::duration(300'000));
        check();
    });
    connect(m_threshold, &QLineEdit::textChanged, this, [this] { check(); });
    connect(m_length, &QLineEdit::textChanged, this, [this] { check(); });
    check();
}

models::Result<LagRule> AlertDialog::wanted() const {
    LagRule rule{m_group, static_cast<Measure>(m_measure->currentData().toInt()), 0, 0};
    const QString text = m_threshold->text().trimmed();
    if (rule.measure == Measure::Seconds) {
        const auto length = TRY(models::parseDuration(text));
        rule.threshold = length / 1000;
    } else {
        const auto number = models::topics::typedNumber(text, QLocale());
        rule.threshold = number ? number->times(1).value_or(-1) : -1;
        if (rule.threshold < 0)
            return models::fail(models::ErrorCode::Invalid, text, tr("Enter a number of messages, 0 or more."));
    }
    const auto length = TRY(models::parseDuration(m_length->text()));
    rule.forMs = length;
    return rule;
}

void AlertDialog::check() {
    const auto wish = wanted();
    m_save->setEnabled(wish.has_value());
    if (!wish) {
        m_validationLabel->setText(wish.error().why);
    } else {
        const QString limit =
            wish->measure == Measure::Seconds
                ? format::duration(wish->threshold * 1000)
                : tr("%1 message(s)", nullptr, widgets::many(wish->threshold)).arg(format::count(wish->threshold));
        const QString calm = wish->measure == Measure::Seconds
                                 ? format::duration(wish->threshold * 800)
                                 : tr("%1 message(s)", nullptr, widgets::many(wish->threshold * 4 / 5))
                                       .arg(format::count(wish->threshold * 4 / 5));
        const QString when = wish->forMs > 0 ? tr("Notifies you when the lag has been more than %1 for %2.")
                                                   .arg(limit, format::duration(wish->forMs))
                                             : tr("Notifies you as soon as the lag is more than %1.").arg(limit);
        m_validationLabel->setText(when + u' ' +
                                   tr("The group has caught up when the lag stays at or below %1.").arg(calm));
    }
    const bool lengthBad = !models::parseDuration(m_length->text());
    widgets::setFieldState(m_length, lengthBad ? widgets::FieldState::Invalid : widgets::FieldState::Neutral);
    widgets::setFieldState(m_threshold, !wish && !lengthBad ? widgets::FieldState::Invalid : widgets::FieldState::Neutral);
}

} // namespace ui::groups
