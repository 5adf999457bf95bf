#include "ui/changes/summary_card.h"

#include "ui/widgets/doubt.h"

#include <QFrame>

namespace ui::changes {

namespace {

constexpr int kSummaryWordsWidthMin = 400;
constexpr int kSummaryFigureWidth = 170;

theme::Ink inkOfFigure(models::CellState state) {
    switch (state) {
    case models::CellState::Error:
        return theme::Ink::Bad;
    case models::CellState::Warning:
        return theme::Ink::Warn;
    case models::CellState::Quiet:
        return theme::Ink::Secondary;
    default:
        return theme::Ink::Primary;
    }
}

theme::Tone toneOfSummary(models::CellState state) {
    if (state == models::CellState::Error)
        return theme::Tone::Bad;
    return state == models::CellState::Warning ? theme::Tone::Warn : theme::Tone::Neutral;
}

} // namespace

SummaryCard::SummaryCard(const QString& name, QWidget* parent)
    : Card(parent)
    , m_halves(new QBoxLayout(QBoxLayout::LeftToRight))
    , m_figureRow(new QHBoxLayout)
    , m_headline(new widgets::DoubtedLabel(this, theme::Face::Title))
    , m_sentences(new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Secondary)) {
    setAccessibleName(name);
    auto* words = new QVBoxLayout;
    words->setSpacing(theme::kGap / 2);
    for (auto* label : QList<widgets::PlainLabel*>{m_headline, m_sentences}) {
        label->setWordWrap(true);
        words->addWidget(label);
    }
    words->addStretch(1);
    m_figureRow->setSpacing(theme::kGap);
    m_halves->addLayout(words, 1);
    m_halves->addLayout(m_figureRow);
    body()->addLayout(m_halves);
}

void SummaryCard::addFigure() {
    auto* column = new QWidget(this);
    auto* line = new QFrame(column);
    line->setFrameShape(QFrame::VLine);
    line->setFixedWidth(1);
    const FigureLabels labels{column, line,
                              new widgets::PlainLabel({}, column, theme::Face::Small, theme::Ink::Secondary),
                              new widgets::DoubtedLabel(column, theme::Face::Figure),
                              new widgets::PlainLabel({}, column, theme::Face::Small, theme::Ink::Secondary)};
    auto* texts = new QVBoxLayout;
    texts->setSpacing(1);
    for (auto* label : QList<widgets::PlainLabel*>{labels.title, labels.value, labels.detail}) {
        label->setWordWrap(true);
        texts->addWidget(label);
    }
    texts->addStretch(1);
    auto* row = new QHBoxLayout(column);
    row->setContentsMargins({});
    row->setSpacing(theme::kPad - theme::kGap / 2);
    row->addWidget(line);
    row->addLayout(texts, 1);
    m_figureRow->addWidget(column, 1);
    m_figures.append(labels);
}

void SummaryCard::setSummary(const models::Summary& summary) {
    if (summary == m_summary)
        return;
    m_summary = summary;
    setTone(toneOfSummary(summary.state));
    m_headline->set(summary.headline, summary.doubt);
    m_sentences->setText(summary.sentences.join(u' '));
    m_sentences->setVisible(!summary.sentences.isEmpty());
    while (m_figures.size() < summary.figures.size())
        addFigure();
    for (qsizetype i = 0; i < m_figures.size(); ++i) {
        const auto figure = summary.figures.value(i);
        m_figures[i].title->setText(figure.title);
        m_figures[i].value->set(figure.value, figure.doubt);
        m_figures[i].value->setInk(inkOfFigure(figure.state));
        m_figures[i].detail->setText(figure.detail);
        m_figures[i].detail->setVisible(!figure.detail.isEmpty());
        m_figures[i].column->setVisible(i < summary.figures.size());
    }
    arrange();
}

void SummaryCard::arrange() {
    const auto figures = static_cast<int>(m_summary.figures.size());
    const bool isBeside = width() >= theme::scaled(this, kSummaryWordsWidthMin + figures * kSummaryFigureWidth);
    m_halves->setDirection(isBeside ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_halves->setSpacing(figures > 0 ? theme::kPad - theme::kGap / 2 : 0);
    if (!m_figures.isEmpty())
        m_figures.first().line->setVisible(isBeside);
    const int figureWidth = theme::scaled(this, kSummaryFigureWidth);
    for (const auto& labels : std::as_const(m_figures)) {
        labels.column->setMinimumWidth(isBeside ? figureWidth : 0);
        labels.column->setMaximumWidth(isBeside ? figureWidth : QWIDGETSIZE_MAX);
    }
}

void SummaryCard::resizeEvent(QResizeEvent* event) {
    Card::resizeEvent(event);
    arrange();
}

} // namespace ui::changes
