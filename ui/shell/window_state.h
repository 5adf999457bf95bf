#pragma once
// What the window remembers: its size, its tabs, the preferences, and view state per cluster and page. One file,
// window.json in the state directory, written 500 ms after the last change. A file of an unknown version is set aside,
// never fatal.

#include <QJsonObject>
#include <QObject>
#include <QVariant>

class QTimer;

namespace ui::shell {

class WindowState : public QObject {
    Q_OBJECT
public:
    static constexpr int kVersion = 1;
    static constexpr int kSaveAfterMs = 500;
    /// Changes to keys with this in them are never written, because people search for their customers' names. What the
    /// first release stored under them stays until forget() removes it.
    static constexpr QLatin1String kRecentSearches{"search.recent."};
    /// Reads the file; a missing one is an empty state.
    explicit WindowState(const QString& path, QObject* parent = nullptr);
    ~WindowState() override; ///< writes what is not written yet

    [[nodiscard]] QVariant value(const QString& group, const QString& key) const;
    void setValue(const QString& group, const QString& key, const QVariant& value);
    /// Removes every value whose key has `part` in it, in all groups, from the file, too.
    void forget(const QString& part);
    void saveNow();
    /// The last attempt to write the file has failed. It keeps what was saved before.
    [[nodiscard]] bool isFailing() const { return m_isFailing; }

signals:
    /// Further failures are not reported until a save has succeeded.
    void saveFailed(const QString& why);

private:
    bool m_isFailing = false;
    QString m_path;
    QJsonObject m_root;
    QJsonObject m_read; ///< The file as it was read, with only its recent searches.
    QTimer* m_timer;
};

} // namespace ui::shell
