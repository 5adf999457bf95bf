#pragma once
// Shows a MapScene, and lets the user move through it by mouse and keyboard.

#include "ui/flow/map_scene.h"

#include <QAbstractScrollArea>
#include <memory>
#include <optional>

namespace ui::flow {

class MapView : public QAbstractScrollArea {
    Q_OBJECT
public:
    enum class Fit {
        Width, ///< As wide as the view, as long as the text stays readable.
        Whole,
        None,
    };

    explicit MapView(QWidget* parent = nullptr);

    /// If the layout has changed, the selected node keeps its place on the screen as far as possible.
    void setScene(std::shared_ptr<const MapScene> scene);
    [[nodiscard]] const MapScene& scene() const { return *m_scene; }
    /// Scrolls to the node. It does not emit selected().
    void setSelection(const QString& id);
    void scrollToStart();

    void setFit(Fit fit);
    [[nodiscard]] Fit fit() const { return m_fit; }
    /// `around` is a point of the viewport that stays where it is. The default is the center.
    void setZoom(double zoom, std::optional<QPointF> around = {});
    void zoomBySteps(double steps, std::optional<QPointF> around = {});
    [[nodiscard]] double zoom() const { return m_zoom; }
    /// Where a node is in the viewport.
    [[nodiscard]] QRectF rectOf(int node) const;

signals:
    void selected(const QString& id); ///< It is empty if the user has cleared the selection.
    void activated(const QString& id, bool inNewTab);
    void menuWanted(const QPoint& globalPosition);
    void zoomChanged();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    [[nodiscard]] QSizeF contentSize() const; ///< With margins and headings, before zooming.
    [[nodiscard]] QTransform sceneToView() const;
    [[nodiscard]] int nodeAt(const QPointF& position) const;
    [[nodiscard]] int firstVisibleNode() const;
    void updateRanges();
    void scrollBy(const QPointF& pixels);
    void reveal(int node);
    void choose(int node);
    void setHovered(int node);
    void updateDescription();

    std::shared_ptr<const MapScene> m_scene;
    QString m_selectedId;
    int m_selected = -1;
    int m_hovered = -1;
    Fit m_fit = Fit::Width;
    double m_zoom = 1;
    std::optional<QPointF> m_dragFrom;
    bool m_dragged = false;
    bool m_pressedOnNode = false;
};

} // namespace ui::flow
