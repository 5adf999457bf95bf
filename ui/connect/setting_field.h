#pragma once
// One setting in a connector's form: its name, a field for its value, and its errors or its documentation.

#include "models/connect/connect_types.h"

#include <QWidget>

class QComboBox;
class QLineEdit;

namespace ui::widgets {
class PlainLabel;
}

namespace ui::connect {

class SettingField : public QWidget {
    Q_OBJECT
public:
    /// A field that `hasChoices` offers the recommended values, and still takes any other.
    SettingField(const QString& name, bool hasChoices, QWidget* parent);

    /// The values to offer, if there are any.
    static QStringList choicesOf(const models::connect::Setting& setting);

    /// `warning` is shown if the setting has no errors.
    void setSetting(const models::connect::Setting& setting, const QString& warning);
    /// A value that is only a mask leaves the field empty, and keeps the connector's own secret.
    void setValue(const QString& value);
    [[nodiscard]] bool hasChoices() const { return m_choices != nullptr; }
    /// The widget that takes the focus.
    [[nodiscard]] QWidget* input() const;

signals:
    void edited(const QString& value);
    /// The user has picked a value, or has left the field after changing it.
    void committed();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void takeEdit(const QString& text);
    void commit();

    widgets::PlainLabel* m_title;
    widgets::PlainLabel* m_key;
    QComboBox* m_choices = nullptr;
    QLineEdit* m_line = nullptr;
    widgets::PlainLabel* m_note;
    models::connect::Setting m_setting;
    QString m_warning;
    bool m_isEdited = false;
};

} // namespace ui::connect
