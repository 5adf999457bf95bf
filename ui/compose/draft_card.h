#pragma once
// The card in which a draft is written and sent. Its form scrolls in a small window, and Send stays in view.

#include "ui/widgets/card.h"

class QScrollArea;

namespace models::compose {
struct Problem;
}

namespace ui::widgets {
class Button;
}

namespace ui::compose {

class Composer;
class ContentForm;
class Fold;
class GeneratorForm;
class HeadersForm;
class KeyForm;
class KeyWatch;
class LabeledChoice;
class OptionsForm;

class DraftCard : public widgets::Card {
    Q_OBJECT
public:
    struct Actions {
        QAction* sendOne;
        QAction* sendAll;
        QAction* stop;
        QAction* leaveEmpty;
        QAction* fill;
        QAction* format;
        QAction* shuffle;
        QAction* startOver;
    };
    DraftCard(Composer* composer, KeyWatch* keyWatch, const Actions& actions, QWidget* parent);

    void setTopics(const QStringList& topics);
    void setCluster(const QString& name);
    /// The sentence beside the buttons, such as "Fix line 3 to send."
    void setVerdict(const QString& text, theme::Ink ink);
    /// Places a widget between the form and Send.
    void addAboveSend(QWidget* line);

    /// The key, or the topic while there is none.
    [[nodiscard]] QWidget* firstField() const;
    void focusKey();
    void focusValue();
    [[nodiscard]] bool isEditingJsonKey() const;
    /// Puts the cursor on it.
    void showProblem(const models::compose::Problem& problem);
    /// Why Count, Rate or Seed is not a number, or an empty string.
    [[nodiscard]] QString numberProblem() const;

signals:
    void topicChosen(const QString& topic);
    void verdictClicked();

protected:
    /// Enter in the key or in a header leads to the value.
    void keyPressEvent(QKeyEvent* event) override;

private:
    void addFields(KeyWatch* keyWatch, const Actions& actions, QVBoxLayout* form);
    void addFolds(const Actions& actions, QVBoxLayout* form);
    void addSendBar(const Actions& actions);
    void refresh();
    void refreshFolds();

    Composer* m_composer;
    QScrollArea* m_scroll;
    QStringList m_topics;
    QString m_cluster;
    LabeledChoice* m_topic = nullptr;
    widgets::PlainLabel* m_topicNote = nullptr;
    KeyForm* m_key = nullptr;
    HeadersForm* m_headers = nullptr;
    ContentForm* m_content = nullptr;
    Fold* m_generatorFold = nullptr;
    GeneratorForm* m_generator = nullptr;
    Fold* m_optionsFold = nullptr;
    OptionsForm* m_options = nullptr;
    widgets::PlainLabel* m_target = nullptr;
    widgets::PlainLabel* m_verdict = nullptr;
    widgets::Button* m_sendOne = nullptr;
};

} // namespace ui::compose
