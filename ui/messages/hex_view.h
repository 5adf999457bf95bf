#pragma once
// Bytes as offset, hex and text, with one range highlighted. Only the visible lines are laid out.

#include <QAbstractScrollArea>

namespace ui::messages {

class HexView : public QAbstractScrollArea {
    Q_OBJECT
public:
    explicit HexView(QWidget* parent = nullptr);
    void setBytes(const QByteArray& bytes);
    /// [begin, end) is lit and scrolled to; empty = none.
    void light(qsizetype begin, qsizetype end);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    [[nodiscard]] int lineHeight() const;
    [[nodiscard]] int bytesPerLine() const;
    void fit();
    QByteArray m_bytes;
    qsizetype m_begin = 0;
    qsizetype m_end = 0;
};

} // namespace ui::messages
