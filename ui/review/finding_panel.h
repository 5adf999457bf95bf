#pragma once
// The evidence and the fix of one finding, and the buttons that act on it.

#include "models/review/finding.h"

#include <QWidget>

class QVBoxLayout;

namespace ui::review {

class FindingPanel : public QWidget {
    Q_OBJECT
public:
    enum class Place {
        Beside,  ///< It fills a card. Its content scrolls, and its buttons stay in view.
        Beneath, ///< It is as high as its content, and is indented like the sentence above it.
    };
    /// `fix` may be null.
    FindingPanel(const models::review::Finding& finding, Place place, QAction* fix, QAction* accept, QWidget* parent);

private:
    void addHead(const models::review::Finding& finding);
    void addEvidence(const models::review::Finding& finding);
    void addFix(const models::review::Finding& finding);
    void addTable(const QString& name, models::PlainTable table);
    void addLabel(QWidget* label, int gapAbove);
    void addPart(QWidget* part, int gapAbove, int margin);

    const Place m_place;
    QWidget* m_content = nullptr;
    QVBoxLayout* m_column = nullptr;
};

} // namespace ui::review
