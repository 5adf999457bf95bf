#include "ui/groups/diagnosis_card.h"

#include "models/base/format.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"

#include <QFrame>

namespace ui::groups {

using namespace Qt::StringLiterals;
using models::diagnosis::Diagnosis;
using models::diagnosis::Finding;
using StepKind = models::diagnosis::NextStep::Kind;

namespace {

constexpr int kFiguresBesideWidthMin = 1040;
constexpr int kFigureWidthMax = 200;

/// The message and the keys have a card of their own, with its own buttons.
QString stepButtonText(const Finding& finding) {
    switch (finding.next.kind) {
    case StepKind::None:
    case StepKind::Message:
    case StepKind::Keys:
        break;
    case StepKind::Member:
        return DiagnosisCard::tr("Show the member");
    case StepKind::Topic:
        return finding.partitions.isEmpty() ? QString() : DiagnosisCard::tr("Open the topic");
    case StepKind::AddPartitions:
        return finding.partitions.isEmpty() ? QString() : DiagnosisCard::tr("Show the topic's partitions");
    case StepKind::Transaction:
        return DiagnosisCard::tr("Show the transaction");
    case StepKind::Broker:
        return finding.broker < 0 ? DiagnosisCard::tr("Show brokers")
                                  : DiagnosisCard::tr("Show broker %1").arg(finding.broker);
    case StepKind::Quota:
        return DiagnosisCard::tr("Show quotas");
    }
    return {};
}

QString otherCauseText(const Finding& finding) {
    return QStringList{finding.sentence, finding.evidence, finding.next.text}.join(u' ').simplified();
}

/// Whether the group reads nothing from some partition that has unread messages.
bool hasStandstill(const Diagnosis& diagnosis) {
    using enum models::diagnosis::Cause;
    return std::ranges::any_of(diagnosis.partitions, [](const auto& each) {
        return each.cause == Stuck || each.cause == NoMembers || each.cause == OpenTransaction ||
               each.cause == Unavailable;
    });
}

QString lagTrendText(const Diagnosis& diagnosis) {
    const auto& certainty = diagnosis.lag.certainty;
    if (certainty.kind == models::Certainty::Kind::Stale)
        return DiagnosisCard::tr("as of %1").arg(models::format::clock(certainty.sinceMs, false));
    // The lag of a healthy group rises and falls between commits, which is no trend.
    const auto cause = diagnosis.progress().cause;
    if (diagnosis.lag.value <= 0 || diagnosis.writtenPerSecond < 0 || diagnosis.readPerSecond < 0 ||
        cause == models::diagnosis::Cause::None || cause == models::diagnosis::Cause::Unknown)
        return DiagnosisCard::tr("unread messages");
    const double growth = diagnosis.writtenPerSecond - diagnosis.readPerSecond;
    constexpr double kNoise = 0.05; // In messages a second, or as a share of what is written if the lag is harmless.
    const bool isHarmless = cause == models::diagnosis::Cause::Harmless;
    const bool isSteady = std::abs(growth) < kNoise * (isHarmless ? std::max(1.0, diagnosis.writtenPerSecond) : 1);
    // The commits of the other partitions can hide the slow growth of one that stands still.
    if ((isSteady || growth < 0) && hasStandstill(diagnosis))
        return DiagnosisCard::tr("unread messages");
    if (isSteady)
        return DiagnosisCard::tr("steady");
    return (growth > 0 ? DiagnosisCard::tr("growing by %1") : DiagnosisCard::tr("falling by %1"))
        .arg(models::format::rate(std::abs(growth)));
}

widgets::PlainLabel* wrappedLabel(QWidget* parent, theme::Face face, theme::Ink ink) {
    auto* label = new widgets::PlainLabel({}, parent, face, ink);
    label->setWordWrap(true);
    return label;
}

} // namespace

shell::Location placeOfStep(const QString& cluster, const Finding& finding) {
    switch (finding.next.kind) {
    case StepKind::Topic:
    case StepKind::AddPartitions:
        return {cluster, u"partitions"_s, finding.partitions.value(0).topic, {}};
    case StepKind::Transaction:
        return {cluster, u"transactions"_s, {}, {{u"filter"_s, finding.transactionalId}}};
    case StepKind::Broker:
        if (finding.broker < 0)
            return {cluster, u"brokers"_s, {}, {}};
        return {cluster, u"brokers"_s, {}, {{u"selected"_s, QString::number(finding.broker)}}};
    case StepKind::Quota:
        return {cluster, u"quotas"_s, {}, {}};
    default:
        return {};
    }
}

DiagnosisCard::DiagnosisCard(QWidget* parent)
    : Card(parent)
    , m_halves(new QBoxLayout(QBoxLayout::TopToBottom))
    , m_words(new QVBoxLayout)
    , m_figures(new QHBoxLayout)
    , m_headline(wrappedLabel(this, theme::Face::Title, theme::Ink::Primary))
    , m_evidence(wrappedLabel(this, theme::Face::Text, theme::Ink::Secondary)) {
    setAccessibleName(tr("Diagnosis"));
    m_words->setSpacing(4);
    m_words->addWidget(m_headline);
    m_words->addWidget(m_evidence);
    m_figures->setSpacing(2 * theme::kGap);
    m_lag = addFigure(tr("Lag"));
    m_catchUp = addFigure(tr("Catches up"));
    m_expiry = addFigure(tr("Unread messages expire"));
    m_halves->addLayout(m_words, 1);
    m_halves->addLayout(m_figures);
    body()->addLayout(m_halves);
}

DiagnosisCard::FigureLabels DiagnosisCard::addFigure(const QString& title) {
    if (m_figures->count() > 0) {
        auto* line = new QFrame(this);
        line->setFrameShape(QFrame::VLine);
        line->setFixedWidth(1);
        m_figures->addWidget(line);
    }
    const FigureLabels labels{new widgets::PlainLabel({}, this, theme::Face::Figure),
                              wrappedLabel(this, theme::Face::Small, theme::Ink::Secondary)};
    labels.value->setWordWrap(true);
    auto* column = new QVBoxLayout;
    column->setSpacing(1);
    column->addWidget(new widgets::PlainLabel(title, this, theme::Face::Small, theme::Ink::Secondary));
    column->addWidget(labels.value);
    column->addWidget(labels.detail);
    column->addStretch(1);
    m_figures->addLayout(column);
    return labels;
}

void DiagnosisCard::addStepRow() {
    auto* row = new QWidget(this);
    auto* action = widgets::localAction(row, tr("Next step"), [this, index = m_steps.size()] {
        if (index < m_findings.size())
            emit stepChosen(Finding(m_findings[index]));
    });
    const bool isFirst = m_steps.isEmpty();
    const StepRow step{
        row,
        isFirst ? wrappedLabel(row, theme::Face::Medium, theme::Ink::Primary)
                : wrappedLabel(row, theme::Face::Small, theme::Ink::Secondary),
        new widgets::Button(action, isFirst ? theme::ButtonKind::Normal : theme::ButtonKind::Quiet, row)};
    auto* layout = new QHBoxLayout(row);
    layout->setContentsMargins({});
    layout->addWidget(step.text, 1);
    layout->addWidget(step.button->small());
    m_words->addWidget(row);
    m_steps.append(step);
}

void DiagnosisCard::showDiagnosis(const Diagnosis& diagnosis, const QString& headline) {
    m_findings = QList{diagnosis.first()} + diagnosis.otherCauses();
    m_headline->setText(headline);
    m_evidence->setText(diagnosis.first().evidence);
    m_evidence->setVisible(!m_evidence->text().isEmpty());
    while (m_steps.size() < m_findings.size())
        addStepRow();
    for (qsizetype i = 0; i < m_steps.size(); ++i) {
        const Finding finding = m_findings.value(i);
        const QString button = stepButtonText(finding);
        const QString text = i == 0 ? finding.next.text : otherCauseText(finding);
        m_steps[i].text->setText(text);
        m_steps[i].button->setVisible(!button.isEmpty());
        if (!button.isEmpty())
            m_steps[i].button->action()->setText(button);
        m_steps[i].row->setVisible(i < m_findings.size() && (!button.isEmpty() || !text.isEmpty()));
    }
    const auto& lag = diagnosis.lag;
    const bool isStale = lag.certainty.kind == models::Certainty::Kind::Stale; // The line below says so.
    m_lag.value->setText(
        models::qualifiedShort(models::format::count(lag.value), isStale ? models::Certainty() : lag.certainty));
    m_lag.value->setToolTip(models::explanation(lag.certainty).toHtmlEscaped());
    m_lag.detail->setText(lagTrendText(diagnosis));
    for (const auto& [labels, estimate] :
         {std::pair(m_catchUp, diagnosis.catchUp), std::pair(m_expiry, diagnosis.expiry)}) {
        labels.value->setText(estimate.text.isEmpty() ? models::format::count(-1) : estimate.text);
        labels.detail->setText(estimate.detail);
    }
}

void DiagnosisCard::resizeEvent(QResizeEvent* event) {
    Card::resizeEvent(event);
    const bool isWide = width() >= theme::scaled(this, kFiguresBesideWidthMin);
    m_halves->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_halves->setSpacing(isWide ? 4 * theme::kGap : theme::kGap);
    for (const auto& labels : {m_lag, m_catchUp, m_expiry})
        labels.detail->setMaximumWidth(isWide ? theme::scaled(this, kFigureWidthMax) : QWIDGETSIZE_MAX);
}

} // namespace ui::groups
