#pragma once
// The form for a new fault. It has the fields that the chosen verb needs, and shows what the lab makes of them while
// they are typed. More options shows the others.

#include "ui/lab/lab_form.h"
#include "ui/lab/lab_page.h"

class QCheckBox;
class QComboBox;

namespace ui::widgets {
class CommandBox;
}

namespace ui::lab {

class SpanLabel;

class FaultDialog : public LabForm {
    Q_OBJECT
public:
    FaultDialog(LabTools tools, QList<int> brokers, FaultTarget target, QWidget* parent);
    [[nodiscard]] QStringList words() const;
    void showProblem(const QString& text) override;

private:
    /// An argument, whose ID is a plain word, or an option, whose ID begins with two dashes.
    struct Field {
        QString id;
        QWidget* cell;
        QLineEdit* line; ///< Null for a flag.
        QCheckBox* flag;
    };
    void addSection(const QString& title, const QStringList& ids);
    void addLikeKafka();
    Field makeField(const QString& id, QWidget* section);
    [[nodiscard]] const models::lab::Verb& verb() const;
    [[nodiscard]] QString valueOf(const QString& id) const;
    [[nodiscard]] QString suggestionFor(const QString& id) const;
    [[nodiscard]] QStringList completionsFor(const QString& id) const;
    [[nodiscard]] bool offers(const QString& id) const;
    [[nodiscard]] bool needs(const Field& field) const;
    void chooseVerb();
    void showFields();
    void check();

    LabTools m_tools;
    QList<int> m_brokers;
    FaultTarget m_target;
    QList<models::lab::Verb> m_verbs;
    QList<models::lab::FaultOption> m_options;
    QComboBox* m_verb;
    SpanLabel* m_help;
    QList<Field> m_fields;
    QList<QWidget*> m_sections;
    QAction* m_more = nullptr;
    QWidget* m_moreButton = nullptr;
    bool m_showsAll = false;
    QSet<QString> m_edited; ///< These fields keep their text when the verb changes.
    SpanLabel* m_sentence;
    widgets::CommandBox* m_command;
    QStringList m_checked;
    bool m_checking = false;
};

} // namespace ui::lab
