#pragma once
// What the user has to do before a plan is applied: tick a check box for each kind of harm, and type a name.

#include <QStringList>
#include <QWidget>

class QCheckBox;
class QLineEdit;

namespace ui::widgets {

struct PlanText;

class PlanConsent : public QWidget {
    Q_OBJECT
public:
    explicit PlanConsent(QWidget* parent);

    /// Keeps what the user has entered only if this plan asks for exactly the same.
    void setPlan(const PlanText& plan);
    [[nodiscard]] bool asksAnything() const { return !m_boxes.isEmpty() || m_name != nullptr; }
    [[nodiscard]] bool isGiven() const;
    void setBoxesEnabled(bool enabled);

signals:
    void changed();
    void submitted(); ///< The user has pressed Enter in the name's field.

private:
    void addNameField();
    [[nodiscard]] bool isNameTyped() const;

    QStringList m_harms;
    QString m_typeToConfirm;
    QList<QCheckBox*> m_boxes;
    QLineEdit* m_name = nullptr;
};

} // namespace ui::widgets
