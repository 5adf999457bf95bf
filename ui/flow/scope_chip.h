#pragma once
// "Connected to shop.*" with a cross. Pressing it removes that limit.

#include <QAbstractButton>

namespace ui::flow {

class ScopeChip : public QAbstractButton {
public:
    explicit ScopeChip(QWidget* parent = nullptr);
    void setName(const QString& name);
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    QString m_label;
    QString m_name;
};

} // namespace ui::flow
