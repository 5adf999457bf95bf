#pragma once
// Shows blocks of the manual in a column, and sets them again when its width or the theme changes. Interface thread.

#include "ui/manual/page_document.h"

#include <QTextBrowser>

class QTimer;

namespace ui::manual {

class PageView : public QTextBrowser {
    Q_OBJECT
public:
    struct Content {
        QString folder; ///< The pictures are read from it.
        QList<models::manual::Block> blocks;
        QString anchor = {}; ///< The heading that is scrolled to the top.
        QString words = {};  ///< They are marked, and the first of them after the heading is brought into view.
        int position = -1;   ///< Unless it is negative, this character is scrolled to the top instead.
    };

    explicit PageView(QWidget* parent);
    ~PageView() override;

    /// The content appears as soon as its pictures have been read.
    void present(Content content);
    /// The first character in view. It is negative until the user has scrolled.
    [[nodiscard]] int position() const { return m_content.position; }
    /// The anchor of the heading whose text is at the top.
    [[nodiscard]] QString anchorInView() const;
    /// The first example that is in view, or an empty text.
    [[nodiscard]] QString exampleInView() const;

signals:
    void moved(); ///< Other text is in view.
    void copyWanted(const QString& example);

protected:
    void paintEvent(QPaintEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void scrollContentsBy(int dx, int dy) override;

private:
    [[nodiscard]] Paper paper() const;
    void typeset();
    void install(PageDocument page);
    void leaveRoomAtEnd();
    /// Returns the position of the match that is most worth seeing, or -1.
    int markWords(int from, int to);
    void scrollToStart();
    /// Where the line of this character begins, from the top of the document.
    [[nodiscard]] int topOf(int position) const;
    /// It is in the viewport's coordinates.
    [[nodiscard]] QRect boxOf(const PageDocument::Example& example) const;
    void placeButtons();

    Content m_content;
    Paper m_paper;
    PageDocument m_page;
    QList<QWidget*> m_buttons; ///< Each example has one.
    QTimer* m_settling;
    int m_generation = 0;
    bool m_isSet = false; ///< The document shows m_content, so any scrolling is the user's.
};

} // namespace ui::manual
