#pragma once
// The inspector of Messages for pages that know only where a message is. It fetches the message, and decodes and masks
// it as Messages would. It never shows originals.

#include "models/deadletters/dead_letter.h"
#include "ui/messages/inspector.h"
#include "ui/shell/location.h"

class QTimer;

namespace models::masking {
class ClusterMasks;
}
namespace models::session {
class ClusterSession;
}

namespace ui::messages {

class FetchingInspector : public Inspector {
    Q_OBJECT
public:
    enum class Subject {
        Message,
        DeadLetter, ///< The masks of its original topic apply too. The page adds its own tools.
    };
    /// `masks` is null if the cluster can have no masking rules.
    FetchingInspector(shell::PageContext& context, const models::session::ClusterSession* session,
                      models::masking::ClusterMasks* masks, QWidget* parent, Subject subject = Subject::Message);

    void showMessage(const QString& topic, int partition, qint64 offset);
    void clear();
    /// Selects the field that has this text in each message that is shown from now on.
    void setSought(const QString& text) { m_sought = text; }

signals:
    /// Why the dead letter that is now shown failed. It is empty while none is shown.
    void failureShown(const std::optional<models::deadletters::DeadLetter>& failure);

private:
    struct Masked {
        models::client::Record record;
        MaskedFields fields;
        std::optional<models::deadletters::DeadLetter> failure;
    };
    void addTools();
    void offerSearches();
    void selectSought();
    [[nodiscard]] bool refusesMasked(const QStringList& place) const;
    [[nodiscard]] shell::Location placeIn(const QString& kind) const;
    void showWaiting();
    void reload();
    void fetch();
    void mask(const models::client::Record& stored);
    void showFailure(const QString& reason);

    shell::PageContext& m_context;
    const models::session::ClusterSession* m_session;
    models::masking::ClusterMasks* m_masks;
    const Subject m_subject;
    models::messages::TopicDecoding* m_reading;
    QTimer* m_pause;    ///< A key that is held down fetches only the message at which it is released.
    QTimer* m_patience; ///< Until it ends, the previous message stays, so that a quick answer does not flicker.
    QAction* m_retry;
    QString m_topic; ///< It is empty if no message is wanted.
    QString m_sought;
    int m_partition = 0;
    qint64 m_offset = 0;
    quint64 m_request = 0; ///< Answers to earlier requests are dropped.
};

} // namespace ui::messages
