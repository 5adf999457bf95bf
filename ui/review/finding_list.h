#pragma once
// The findings under the titles of their areas. One of them can be chosen.

#include "models/review/review_report.h"
#include "ui/shell/sentence_label.h"

#include <QPointer>

class QVBoxLayout;

namespace ui::review {

class FindingRow;

class FindingList : public QWidget {
    Q_OBJECT
public:
    explicit FindingList(QWidget* parent);

    void showFindings(const QList<models::review::AreaFindings>& areas, const shell::ClusterNames& names);
    /// Shows a title and pairs of a label and a text instead of findings.
    void showTexts(const QString& title, const QList<std::pair<QString, QString>>& texts);
    /// Marks the finding with this ID, or none. With `opensBelow`, the arrows move only the focus, and `panel` goes
    /// beneath the chosen row if it is not null.
    void setChosen(const QString& id, bool opensBelow, QWidget* panel);
    /// The row that the Tab key reaches, or null if there is none.
    [[nodiscard]] FindingRow* currentRow() const;

    static constexpr int kRowsAtFirst = 6;   ///< Of one area. More would push the other areas out of view.
    static constexpr int kRowsAddedMax = 50; ///< Each row has its own widgets, so a long list unfolds in steps.

signals:
    void chosen(const QString& id);
    void unfolded(); ///< The rows are new, so setChosen() must be called again.
    void moved(QWidget* row);

private:
    void clear();
    void addPart(QWidget* part);
    void addTitle(const QString& title);
    void addRow(const models::review::Finding& finding);
    void addMoreButton(const models::review::AreaFindings& area);
    void makeRows();
    void makeCurrent(const QString& id);
    void navigate(const FindingRow* from, int key);
    [[nodiscard]] FindingRow* rowOf(const QString& id) const;
    [[nodiscard]] qsizetype rowsMaxOf(models::review::Area area) const;

    QList<models::review::AreaFindings> m_areas;
    shell::ClusterNames m_names;
    QMap<models::review::Area, qsizetype> m_rowsAdded;
    QVBoxLayout* m_column;
    QList<FindingRow*> m_rows;
    QString m_currentId;
    bool m_opensBelow = false;
};

} // namespace ui::review
