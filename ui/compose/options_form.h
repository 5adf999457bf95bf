#pragma once
// What a draft seldom needs: its timestamp, its partitioner, and where its schema ID goes.

#include <QWidget>

class QComboBox;
class QLineEdit;

namespace ui::widgets {
class PlainLabel;
}

namespace ui::compose {

class Composer;

class OptionsForm : public QWidget {
    Q_OBJECT
public:
    OptionsForm(Composer* composer, QWidget* parent);
    /// Those that differ from their defaults, in words. It is empty if there are none.
    [[nodiscard]] QString summary() const;

private:
    void refresh();

    Composer* m_composer;
    QLineEdit* m_timestamp;
    QComboBox* m_partitioner;
    QComboBox* m_placement;
    widgets::PlainLabel* m_problem;
};

} // namespace ui::compose
