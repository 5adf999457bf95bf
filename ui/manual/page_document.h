#pragma once
// Sets blocks of the manual in the theme's fonts and colors. Interface thread.

#include "models/manual/markdown.h"
#include "ui/theme/theme.h"

#include <QHash>
#include <QImage>
#include <QTextDocument>
#include <memory>

namespace ui::manual {

/// All that the layout of a document depends on.
struct Paper {
    ui::theme::Theme theme;
    int width = 0;
    double pixelRatio = 1;

    /// The column that examples, tables and pictures fill. Running text is narrower.
    [[nodiscard]] int columnWidth() const;
    [[nodiscard]] int margin() const { return (width - columnWidth()) / 2; }
    bool operator==(const Paper&) const = default;
};

/// The room between an example and the edge of its box, which the view paints. Its button needs more.
inline constexpr int kExamplePadding = 10;
inline constexpr int kExampleButtonRoom = 30;

struct PageDocument {
    struct Heading {
        QString anchor;
        int position = 0;
    };
    struct Example {
        QString code;
        int position = 0;
    };
    std::unique_ptr<QTextDocument> text;
    QList<Heading> headings;
    QList<Example> examples;
};

/// Reads the blocks' pictures and scales them to the paper's pixels. It waits for the disk. Any thread.
QHash<QString, QImage> readPictures(const QString& folder, const QList<models::manual::Block>& blocks,
                                    const Paper& paper);

/// A picture that is missing is replaced by its description.
PageDocument makeDocument(const QList<models::manual::Block>& blocks, const QHash<QString, QImage>& pictures,
                          const Paper& paper);

} // namespace ui::manual
