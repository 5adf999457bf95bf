#pragma once
// Makes many messages of one draft: their count, rate and seed, the placeholders, and the first few of them.

#include <QWidget>

namespace ui::widgets {
class PlainLabel;
}

namespace ui::compose {

class Composer;
class FittedTable;
class NumberField;

class GeneratorForm : public QWidget {
    Q_OBJECT
public:
    GeneratorForm(Composer* composer, QAction* shuffle, QAction* startOver, QWidget* parent);

    /// Why Count, Rate or Seed is not a number, or an empty string.
    [[nodiscard]] QString numberProblem() const;
    /// The count and the rate in words. It is empty for a single message.
    [[nodiscard]] QString summary() const;

signals:
    void placeholderChosen(const QString& text);

private:
    void refresh();

    Composer* m_composer;
    NumberField* m_count;
    NumberField* m_rate;
    NumberField* m_seed;
    widgets::PlainLabel* m_scope;
    FittedTable* m_table;
};

} // namespace ui::compose
