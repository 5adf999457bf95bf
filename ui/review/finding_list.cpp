#include "ui/review/finding_list.h"

#include "ui/review/finding_row.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/card.h"

#include <QGridLayout>

namespace ui::review {

using models::review::AreaFindings;
using models::review::Finding;

FindingList::FindingList(QWidget* parent)
    : QWidget(parent)
    , m_column(new QVBoxLayout) {
    widgets::setAccessibleRole(this, QAccessible::Grouping);
    setAccessibleName(tr("Findings"));
    m_column->setSpacing(0);
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, theme::kGap);
    whole->setSpacing(0);
    whole->addLayout(m_column);
    whole->addStretch(1);
}

void FindingList::clear() {
    m_rows.clear();
    while (const std::unique_ptr<QLayoutItem> item{m_column->takeAt(0)}) {
        if (QWidget* part = item->widget()) {
            part->hide();
            part->deleteLater();
        }
    }
}

void FindingList::addPart(QWidget* part) {
    m_column->addWidget(part);
    part->show(); // The layout would show it only later, and until then a row could not take the focus.
}

void FindingList::addTitle(const QString& title) {
    if (m_column->count() > 0) {
        m_column->addSpacing(theme::kGap);
        addPart(widgets::hairline(this));
    }
    auto* line = new QWidget(this);
    auto* layout = new QHBoxLayout(line);
    layout->setContentsMargins(kListMargin, m_column->count() > 0 ? 12 : 8, kListMargin, 5);
    layout->addWidget(new widgets::PlainLabel(title, line, theme::Face::Strong));
    addPart(line);
}

void FindingList::showTexts(const QString& title, const QList<std::pair<QString, QString>>& texts) {
    m_areas.clear();
    clear();
    addTitle(title);
    auto* table = new QWidget(this);
    auto* grid = new QGridLayout(table);
    grid->setContentsMargins(kListMargin, theme::kGap, kListMargin, 0);
    grid->setSpacing(theme::kPad);
    grid->setColumnStretch(1, 1);
    for (int i = 0; i < texts.size(); ++i) {
        auto* text = new widgets::PlainLabel(texts[i].second, table);
        text->setWordWrap(true);
        grid->addWidget(new widgets::PlainLabel(texts[i].first, table, theme::Face::Text, theme::Ink::Secondary), i, 0,
                        Qt::AlignTop);
        grid->addWidget(text, i, 1);
    }
    addPart(table);
}

void FindingList::showFindings(const QList<AreaFindings>& areas, const shell::ClusterNames& names) {
    m_areas = areas;
    m_names = names;
    makeRows();
}

qsizetype FindingList::rowsMaxOf(models::review::Area area) const {
    return kRowsAtFirst + m_rowsAdded.value(area);
}

void FindingList::makeRows() {
    clear();
    for (const AreaFindings& area : std::as_const(m_areas)) {
        addTitle(titleOf(area.area));
        for (const Finding& finding : area.findings.mid(0, rowsMaxOf(area.area)))
            addRow(finding);
        if (area.findings.size() > rowsMaxOf(area.area))
            addMoreButton(area);
    }
    makeCurrent(m_currentId);
}

void FindingList::addRow(const Finding& finding) {
    auto* choose = widgets::localAction(this, {}, [this, id = finding.id()] {
        makeCurrent(id);
        emit chosen(id);
    });
    auto* row = new FindingRow(finding, m_names, choose, this);
    connect(row, &FindingRow::navigated, this, [this, row](int key) { navigate(row, key); });
    addPart(row);
    m_rows.append(row);
}

void FindingList::addMoreButton(const AreaFindings& area) {
    const qsizetype shown = rowsMaxOf(area.area);
    const qsizetype more = std::min<qsizetype>(area.findings.size() - shown, kRowsAddedMax);
    auto* line = new QWidget(this);
    auto* unfold = widgets::localAction(line, tr("Show %1 more").arg(more),
                                        [this, area = area.area, next = area.findings[shown].id()] {
                                            m_rowsAdded[area] += kRowsAddedMax;
                                            m_currentId = next;
                                            makeRows();
                                            emit unfolded();
                                            makeCurrent(next);
                                            currentRow()->setFocus(Qt::OtherFocusReason);
                                        });
    auto* button = (new widgets::Button(unfold, theme::ButtonKind::Quiet, line))->small();
    button->setAccessibleDescription(titleOf(area.area));
    auto* layout = new QHBoxLayout(line);
    layout->setContentsMargins(theme::kGap / 2, 0, theme::kGap / 2, 0);
    layout->addWidget(button, 0, Qt::AlignLeading);
    addPart(line);
}

FindingRow* FindingList::rowOf(const QString& id) const {
    const auto found = std::ranges::find(m_rows, id, &FindingRow::findingId);
    return found == m_rows.end() ? nullptr : *found;
}

FindingRow* FindingList::currentRow() const {
    FindingRow* row = rowOf(m_currentId);
    return row != nullptr ? row : m_rows.value(0);
}

void FindingList::makeCurrent(const QString& id) {
    m_currentId = id;
    const FindingRow* current = currentRow();
    for (FindingRow* row : std::as_const(m_rows))
        row->setTabStop(row == current);
}

void FindingList::setChosen(const QString& id, bool opensBelow, QWidget* panel) {
    m_opensBelow = opensBelow;
    for (const AreaFindings& area : QList(m_areas)) {
        const auto found = std::ranges::find(area.findings, id, &Finding::id);
        if (const qsizetype index = found - area.findings.begin();
            found != area.findings.end() && index >= rowsMaxOf(area.area)) {
            m_rowsAdded[area.area] = index + 1 - kRowsAtFirst;
            makeRows();
        }
    }
    for (FindingRow* row : std::as_const(m_rows))
        row->setChosen(row->findingId() == id, opensBelow);
    if (FindingRow* row = rowOf(id)) {
        makeCurrent(id);
        if (panel != nullptr)
            m_column->insertWidget(m_column->indexOf(row) + 1, panel);
    }
}

void FindingList::navigate(const FindingRow* from, int key) {
    qsizetype index = m_rows.indexOf(from) + (key == Qt::Key_Up ? -1 : 1);
    if (key == Qt::Key_Home || key == Qt::Key_End)
        index = key == Qt::Key_Home ? 0 : m_rows.size() - 1;
    FindingRow* row = m_rows.value(index);
    if (row == nullptr)
        return;
    makeCurrent(row->findingId());
    row->setFocus(Qt::OtherFocusReason);
    emit moved(row);
    if (!m_opensBelow)
        emit chosen(row->findingId());
}

} // namespace ui::review
