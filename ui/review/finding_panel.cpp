#include "ui/review/finding_panel.h"

#include "models/base/time_zone.h"
#include "models/review/review_report.h"
#include "ui/charts/forecast_chart.h"
#include "ui/review/finding_row.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/card.h"
#include "ui/widgets/plain_table_view.h"
#include "ui/widgets/table_delegate.h"

#include <QHeaderView>
#include <QScrollArea>

namespace ui::review {

using models::review::Finding;
using theme::Face;
using theme::Ink;

namespace {

widgets::PlainLabel* wrappedLabel(const QString& text, QWidget* parent, Face face, Ink ink = Ink::Primary) {
    auto* label = new widgets::PlainLabel(text, parent, face, ink);
    label->setWordWrap(true);
    return label;
}

/// A table that is as high as its first rows. The others are reached by scrolling.
class EvidenceTable : public widgets::PlainTableView {
public:
    EvidenceTable(const QString& name, const models::PlainTable& table, QWidget* parent)
        : PlainTableView(name, table, {}, table.columns.first().id, parent)
        , m_rows(static_cast<int>(std::min<qsizetype>(table.rows.size(), kRowsMax))) {
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        sortByColumn(-1, Qt::AscendingOrder); // A check puts the worst rows first.
    }
    [[nodiscard]] QSize sizeHint() const override {
        const int rowsHeight = m_rows * verticalHeader()->defaultSectionSize();
        return {200, horizontalHeader()->sizeHint().height() + rowsHeight + 2 * frameWidth()};
    }
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

private:
    static constexpr int kRowsMax = 8;
    const int m_rows;
};

} // namespace

FindingPanel::FindingPanel(const Finding& finding, Place place, QAction* fix, QAction* accept, QWidget* parent)
    : QWidget(parent)
    , m_place(place) {
    widgets::setAccessibleRole(this, QAccessible::Grouping);
    setAccessibleName(tr("Evidence and fix"));
    auto* whole = new QVBoxLayout(this);
    whole->setSpacing(0);
    if (place == Place::Beside) {
        auto* scroll = widgets::pageScroll(this);
        m_content = scroll->widget();
        m_content->setAutoFillBackground(false);
        scroll->viewport()->setAutoFillBackground(false);
        whole->setContentsMargins({});
        whole->addWidget(scroll, 1);
        whole->addWidget(widgets::hairline(this));
    } else {
        m_content = new QWidget(this);
        const int indent = sentenceIndentOf(this) - kListMargin;
        whole->setContentsMargins(isRightToLeft() ? 0 : indent, 0, isRightToLeft() ? indent : 0, 0);
        whole->addWidget(m_content);
    }
    m_column = new QVBoxLayout(m_content);
    m_column->setContentsMargins(0, 0, 0, theme::kGap);
    m_column->setSpacing(0);
    addHead(finding);
    addEvidence(finding);
    addFix(finding);
    m_column->addStretch(1);

    auto* buttons = new QHBoxLayout;
    buttons->setContentsMargins(kListMargin, theme::kGap, kListMargin, place == Place::Beside ? 4 : theme::kPad);
    buttons->setSpacing(theme::kGap);
    if (fix != nullptr)
        buttons->addWidget(new widgets::Button(fix, theme::ButtonKind::Primary, this));
    buttons->addWidget(new widgets::Button(accept, theme::ButtonKind::Normal, this));
    buttons->addStretch(1);
    whole->addLayout(buttons);
}

void FindingPanel::addLabel(QWidget* label, int gapAbove) {
    addPart(label, gapAbove, kListMargin);
}

void FindingPanel::addPart(QWidget* part, int gapAbove, int margin) {
    auto* line = new QHBoxLayout;
    line->setContentsMargins(margin, gapAbove, margin, 0);
    line->addWidget(part);
    m_column->addLayout(line);
}

/// Beneath its finding, the panel needs no title.
void FindingPanel::addHead(const Finding& finding) {
    if (m_place == Place::Beneath)
        return;
    QString title = finding.subjects.size() == 1 ? finding.subjects.first() : titleOf(finding.area);
    if (finding.sentence.startsWith(title, Qt::CaseInsensitive)) // The subject "broker 3" begins with a capital there.
        title = finding.sentence.left(title.size());
    auto* name = (new widgets::PlainLabel(title, m_content, Face::Strong))->shrinkable();
    name->setElide(Qt::ElideMiddle);
    auto* line = new QHBoxLayout;
    line->setContentsMargins(kListMargin, theme::kGap, kListMargin, 0);
    line->setSpacing(theme::kGap);
    line->addWidget(name, 1);
    if (finding.foundMs > 0) {
        const QDate day = models::zone::at(finding.foundMs).date();
        const QString found =
            tr("Found on %1").arg(models::format::day(day, day.year() != models::zone::today().year()));
        line->addWidget(new widgets::PlainLabel(found, m_content, Face::Small, Ink::Secondary));
    }
    m_column->addLayout(line);
}

void FindingPanel::addEvidence(const Finding& finding) {
    if (const QString& headline = finding.evidence.headline; !headline.isEmpty())
        addLabel(wrappedLabel(headline, m_content, m_place == Place::Beside ? Face::Title : Face::Strong), 12);
    if (finding.isAccepted())
        addLabel(wrappedLabel(acceptanceText(finding), m_content, Face::Text), 12);
    if (const auto chart = finding.evidence.forecast ? chartOf(*finding.evidence.forecast) : models::report::Chart();
        !chart.lines.isEmpty()) {
        auto* forecast = new charts::ForecastChart(chart, m_content);
        if (m_place == Place::Beneath) // The buttons must fit into a small window, too.
            forecast->setMaximumHeight(theme::scaled(this, 160));
        addLabel(forecast, theme::kGap);
    }
    addTable(tr("Evidence"), evidenceTableOf(finding));
}

void FindingPanel::addFix(const Finding& finding) {
    if (finding.fix.sentence.isEmpty())
        return;
    addLabel(new widgets::PlainLabel(tr("The fix"), m_content, Face::Strong), 20);
    addLabel(wrappedLabel(finding.fix.sentence, m_content, Face::Text), 4);
    addTable(tr("The effect of the fix"), finding.fix.table);
}

void FindingPanel::addTable(const QString& name, models::PlainTable table) {
    if (table.rows.isEmpty() || table.columns.isEmpty())
        return;
    for (qsizetype i = 0; i < table.rows.size(); ++i) { // The model needs unique keys and a cell for each column.
        table.rows[i].key = QString::number(i);
        table.rows[i].cells.resize(table.columns.size());
    }
    addPart(new EvidenceTable(name, table, m_content), theme::kGap, kListMargin - widgets::TableDelegate::kCellPad);
}

} // namespace ui::review
