#pragma once
// Changes to many messages: a line for each (set, remove, replace), and what they make of the first ten.

#include "models/replay/edit_preview.h"

#include <QWidget>
#include <functional>

class QComboBox;
class QLineEdit;
class QTimer;
class QVBoxLayout;

namespace ui::widgets {
class PlainLabel;
class TableView;
} // namespace ui::widgets

namespace ui::sending {

class EditsPanel : public QWidget {
    Q_OBJECT
public:
    explicit EditsPanel(QWidget* parent = nullptr);
    /// Only lines that name a place.
    [[nodiscard]] QList<models::replay::Edit> edits() const;
    /// What is wrong with a line; empty = nothing.
    [[nodiscard]] QString problem() const;
    /// Replaces all lines. Emits no signal.
    void setEdits(const QList<models::replay::Edit>& edits);
    /// The paths that the lines complete.
    void setFields(const QStringList& fields);
    /// The messages that the preview is of, with these edits; none: there is nothing to preview.
    void setPreview(std::function<std::optional<models::replay::Order>()> order);
    void refresh(); ///< other messages, or other edits

signals:
    void changed();

protected:
    void showEvent(QShowEvent* event) override;

private:
    struct Line {
        QWidget* row;
        QComboBox* kind;
        QLineEdit* place;
        QLineEdit* text;
        QLineEdit* with;
    };
    class Rows;
    void addLine();
    void fit(const Line& line);
    void preview();
    void showEditPreview(const models::replay::EditPreview& editPreview);

    QVBoxLayout* m_lineRows;
    QList<Line> m_lines;
    QStringList m_fields;
    Rows* m_rows;
    widgets::TableView* m_table;
    widgets::PlainLabel* m_note;
    QTimer* m_timer;
    std::function<std::optional<models::replay::Order>()> m_order;
    quint64 m_request = 0; ///< a newer preview drops an older one
};

} // namespace ui::sending
