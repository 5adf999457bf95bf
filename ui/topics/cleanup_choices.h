#pragma once
// The three ways to clean up a topic, each with its main settings. They show and edit the rows of a SettingTableModel,
// so nothing changes until those edits are applied.

#include <QWidget>
#include <optional>

class QComboBox;
class QRadioButton;

namespace models::topics {
class SettingTableModel;
}

namespace ui::topics {

class CleanupChoices : public QWidget {
    Q_OBJECT
public:
    /// If `setsDeadline`, turning compaction on also limits how long a message may wait for it.
    CleanupChoices(models::topics::SettingTableModel* settings, bool setsDeadline, QWidget* parent);

    /// Follows the model. A field keeps what was typed into it until its setting changes.
    void refresh();
    /// Also replaces what was typed.
    void reset();
    /// Why a field's text is no value, or why Kafka would refuse the edits. Otherwise it is empty.
    [[nodiscard]] QString problem() const;

signals:
    void typed();

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;

private:
    struct Field {
        QString setting;
        QComboBox* box;
        std::optional<QString> value = {}; ///< The setting's value at the last refresh.
    };
    struct Choice {
        QString policy;
        QWidget* row;
        QRadioButton* button;
        QWidget* inUse;
        QWidget* form; ///< Holds the fields. Only that of the chosen policy is shown.
        QList<Field> fields;
    };
    void addChoice(const QString& policy, const QString& title, const QString& note, const QStringList& settings);
    QComboBox* makeField(const QString& setting, const QString& label, QWidget* row);
    void choose(const QString& policy);
    [[nodiscard]] static QString problemOf(const Field& field);

    models::topics::SettingTableModel* m_settings;
    bool m_setsDeadline;
    QList<Choice> m_choices;
};

} // namespace ui::topics
