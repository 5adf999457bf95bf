#pragma once
// What a chosen file is and how its first messages look, before anything is planned: "kcat -J, 1,200 messages". The
// file is looked through elsewhere.

#include "models/replay/file_source.h"

#include <QWidget>

namespace ui::widgets {
class PlainLabel;
class PlainTableView;
} // namespace ui::widgets

namespace ui::replay {

class FilePreview : public QWidget {
    Q_OBJECT
public:
    explicit FilePreview(QWidget* parent = nullptr);
    ~FilePreview() override;
    /// Another path ends the look at the one before; empty or no file: nothing is shown.
    void look(const QString& path, const models::formats::ImportOptions& options);

private:
    void tell(const models::Result<models::replay::FileFacts>& facts);
    void showMessages(const QList<models::client::Record>& records);
    void stop();

    widgets::PlainLabel* m_summary;
    widgets::PlainTableView* m_table;
    std::shared_ptr<models::replay::ReplayControl> m_control; ///< of the look under way
    quint64 m_request = 0;                                    ///< a newer look drops an older answer
};

} // namespace ui::replay
