#include "ui/groups/alert_dialog.h"

#include "models/alerts/alert_changes.h"
#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/base/typed_words.h"
#include "models/topics/typed_number.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QVBoxLayout>

namespace ui::groups {

using models::alerts::Rule;
using models::problems::Unit;
namespace format = models::format;

namespace {

Rule defaultLagRule(const QString& group) {
    return models::alerts::defaultRule(models::problems::Problem::Kind::Lag, group);
}

} // namespace

const models::alerts::WatchedRule* lagRuleOf(const models::alerts::Monitor& alerts, const QString& group) {
    const auto found = alerts.rules().constFind(defaultLagRule(group).id());
    return found == alerts.rules().cend() ? nullptr : &*found;
}

AlertDialog::AlertDialog(const models::alerts::Monitor* alerts, changes::ChangeFlow& flow, const QString& group,
                         const QString& now, QWidget* near)
    : Dialog(tr("Lag alert"),
             tr("Samsa notifies you when %1 falls behind, and again when it has caught up.").arg(group), near)
    , m_group(group) {
    const auto* known = lagRuleOf(*alerts, group);
    const Rule rule = known != nullptr ? known->rule : defaultLagRule(group);
    auto* form = widgets::formLayout();
    m_measure = new QComboBox(this);
    m_measure->setAccessibleName(tr("Based on"));
    m_measure->addItem(tr("unread messages"), static_cast<int>(Unit::Messages));
    m_measure->addItem(tr("age of the oldest unread message"), static_cast<int>(Unit::Seconds));
    m_measure->setCurrentIndex(rule.unit == Unit::Seconds ? 1 : 0);
    form->addRow(tr("Based on"), m_measure);
    m_threshold = new QLineEdit(models::localDuration(models::alerts::typedLimit(rule)), this);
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

models::Result<Rule> AlertDialog::wanted() const {
    Rule rule = defaultLagRule(m_group);
    rule.unit = static_cast<Unit>(m_measure->currentData().toInt());
    const QString text = m_threshold->text().trimmed();
    if (rule.unit == Unit::Seconds) {
        const auto length = TRY(models::parseDuration(text));
        rule.limit = length / 1000;
    } else {
        const auto number = models::topics::typedNumber(text, QLocale());
        rule.limit = number ? number->times(1).value_or(-1) : -1;
        if (rule.limit < 0)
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
        m_validationLabel->setText(tr("The alert fires at a lag of %1.").arg(conditionOf(*wish)));
    }
    const bool lengthBad = !models::parseDuration(m_length->text());
    widgets::setFieldState(m_length, lengthBad ? widgets::FieldState::Invalid : widgets::FieldState::Neutral);
    widgets::setFieldState(m_threshold, !wish && !lengthBad ? widgets::FieldState::Invalid : widgets::FieldState::Neutral);
}

} // namespace ui::groups
