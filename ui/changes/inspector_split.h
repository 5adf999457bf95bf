#pragma once
// A list and the inspector of its selected row: side by side in a wide window, and one above the other in a narrow one.

#include "ui/theme/theme.h"

#include <QSplitter>
#include <optional>

namespace ui::changes {

/// Its first child is the list, and its second child is the inspector.
class InspectorSplit : public QSplitter {
public:
    explicit InspectorSplit(QWidget* parent)
        : QSplitter(Qt::Vertical, parent) {
        setChildrenCollapsible(false);
        setHandleWidth(theme::kCardGap);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding);
    }

protected:
    void resizeEvent(QResizeEvent* event) override {
        const bool isWide = width() >= theme::scaled(this, kSideBySideWidthMin);
        if (m_isWide != isWide) {
            m_isWide = isWide;
            setOrientation(isWide ? Qt::Horizontal : Qt::Vertical);
            setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding); // Turning the splitter transposes it.
            setSizes(isWide ? QList{6800, 3200} : QList{5600, 4400});    // Only the proportion counts.
        }
        QSplitter::resizeEvent(event);
    }

private:
    static constexpr int kSideBySideWidthMin = 1160;
    std::optional<bool> m_isWide;
};

} // namespace ui::changes
