#pragma once
// Reads what the draft's key has held, on a worker, and so knows where the draft goes. It shows an answer only while
// the draft has the topic and the key that were asked about. Use it on the interface thread.

#include "models/compose/route.h"

#include <QObject>
#include <atomic>

class QTimer;

namespace models::changes {
class ChangeService;
}

namespace ui::compose {

class Composer;

class KeyWatch : public QObject {
    Q_OBJECT
public:
    KeyWatch(Composer* composer, models::changes::ChangeService* changes, QObject* parent);
    ~KeyWatch() override;

    /// It reads only while it is active, and reads again when it becomes so.
    void setActive(bool isActive);
    void reload();
    /// Reads again, within the bounds of a tombstone's plan.
    void lookFurther();

    [[nodiscard]] const models::compose::KeyPast& past() const;
    /// When the read of past() began.
    [[nodiscard]] qint64 readMs() const { return m_readMs; }
    [[nodiscard]] bool canLookFurther() const;
    /// Whether the key is known, but not worth a read of the topic.
    [[nodiscard]] bool skipsKey() const;
    [[nodiscard]] const models::compose::Route& route() const { return m_route; }

signals:
    /// It also follows each change of the Composer.
    void changed();

private:
    struct Question {
        QString topic;
        QByteArray key;
        bool encodesKey = false;
        bool operator==(const Question&) const = default;
    };
    /// What a worker shares with the watch.
    struct Progress {
        std::atomic<bool> isCancelled = false;
        std::atomic<qint64> values = 0;
    };
    [[nodiscard]] std::optional<Question> question() const;
    void follow();
    void forget();
    void read();
    void announce();

    Composer* m_composer;
    models::changes::ChangeService* m_changes;
    QTimer* m_pause;
    QTimer* m_counter;
    bool m_isActive = false;
    bool m_looksFurther = false;
    std::optional<Question> m_asked; ///< What `m_past` is about.
    models::compose::KeyPast m_past;
    qint64 m_readMs = 0;
    std::shared_ptr<Progress> m_progress; ///< Of the read that is running.
    models::compose::Route m_route;
};

} // namespace ui::compose
