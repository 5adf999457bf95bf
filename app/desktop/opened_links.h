#pragma once
// macOS hands a samsa: link to the application as an event. Other systems start the program with it as an argument.

#include <QCoreApplication>
#include <QFileOpenEvent>
#include <functional>

namespace app::desktop {

class OpenedLinks : public QObject {
public:
    explicit OpenedLinks(std::function<void(const QString&)> open)
        : m_open(std::move(open)) {
#ifdef Q_OS_MACOS // The filter sees every event of the program.
        QCoreApplication::instance()->installEventFilter(this);
#endif
    }

protected:
    bool eventFilter(QObject* /*watched*/, QEvent* event) override {
        if (event->type() != QEvent::FileOpen)
            return false;
        m_open(static_cast<QFileOpenEvent*>(event)->url().toString(QUrl::FullyEncoded));
        return true;
    }

private:
    std::function<void(const QString&)> m_open;
};

} // namespace app::desktop
