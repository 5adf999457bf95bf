#pragma once
// Two versions of a schema side by side, with the lines that differ marked.

#include "models/registry/schema_diff.h"

#include <QWidget>

namespace ui::widgets {
class CodeEditor;
class PlainLabel;
} // namespace ui::widgets

namespace ui::schemas {

class VersionView : public QWidget {
    Q_OBJECT
public:
    explicit VersionView(QWidget* parent = nullptr);

    /// `type` is "AVRO", "PROTOBUF" or "JSON", and decides the colors.
    void setType(const QString& type);
    /// The earlier one to the left. Texts are as readable() makes them.
    void compare(const QString& leftName, const QString& left, const QString& rightName, const QString& right);

protected:
    void changeEvent(QEvent* event) override;

private:
    void mark();
    widgets::PlainLabel* m_leftName = nullptr;
    widgets::PlainLabel* m_rightName = nullptr;
    widgets::CodeEditor* m_left;
    widgets::CodeEditor* m_right;
    QList<models::registry::DiffLine> m_lines;
};

} // namespace ui::schemas
