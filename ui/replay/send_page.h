#pragma once
// Sends to a topic: one message by hand, or a range of its messages again, elsewhere. The Location's name is the topic;
// its view may have `partition` and `offset`: that message is loaded into the form, of the topic `from` where it is a
// dead letter that goes back; or `selection`: the name of messages that were chosen elsewhere.

#include "models/operations/change.h"
#include "models/replay/produce_message.h"
#include "ui/replay/replay_panel.h"

class QTimer;

namespace models::messages {
class TopicDecoding;
}
namespace models::session {
class ClusterSession;
}
namespace ui::changes {
class ChangeFlow;
}
namespace ui::widgets {
class ChoiceBox;
class StateStack;
}

namespace ui::replay {

class MessageForm;

/// A message that was loaded to be edited.
struct LoadedMessage {
    QString topic;                 ///< that it is from
    models::client::Record record; ///< as it is sent without an edit
    bool deadLetter = false;
    int fromPartition = 0; ///< where it is stored
    bool sentBack = false;
};

class SendPage : public shell::Page {
    Q_OBJECT
public:
    SendPage(shell::PageContext& context, models::session::ClusterSession* session, models::changes::ChangeService* changes, SendTools tools, QWidget* parent = nullptr);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] QWidget* firstFocus() override;

private:
    void makeActions();
    void fillTopics();
    void load(const QString& topic, int partition, qint64 offset);
    void showLoaded(const LoadedMessage& loaded, quint64 number);
    void openDecoding(const QString& topic);
    void send();
    void showChanges();
    void check();
    void showState();
    void changeTopic(const QString& from, const QString& to);

    models::session::ClusterSession* m_session;
    models::changes::ChangeService* m_changes;
    changes::ChangeFlow* m_flow;
    widgets::StateStack* m_stack;
    widgets::ChoiceBox* m_topics;
    MessageForm* m_form;
    widgets::PlainLabel* m_note;
    widgets::PlainLabel* m_changed; ///< what is another than in the message that was loaded
    QTimer* m_changedTimer;
    models::messages::TopicDecoding* m_decoding;
    std::optional<LoadedMessage> m_loaded;
    std::shared_ptr<models::store::Database> m_database;
    QWidget* m_formCard = nullptr;
    ReplayPanel* m_replay;
    const models::replay::SelectionStore* m_selections = nullptr;
    shell::Action* m_send = nullptr;
    shell::Action* m_clear = nullptr;
    shell::Action* m_again = nullptr;
    shell::Location m_place;
    quint64 m_request = 0; ///< a newer load drops an older answer
    QHash<QString, models::replay::ProduceMessage>
        m_drafts; ///< by topic: what was written for one is never armed for another
};

} // namespace ui::replay
