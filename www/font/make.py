"""Writes the page's typeface, and the table by which drawings measure their text.

    python www/font/make.py figtree-latin-wght-normal.woff2

It needs `fonttools[woff]`. The argument is a file of the npm package `@fontsource-variable/figtree`.
The result has only the weights and features that the page uses, and icons for the signs that Figtree lacks.
"""

import math
import sys
from itertools import pairwise
from pathlib import Path

from fontTools.pens.ttGlyphPen import TTGlyphPen
from fontTools.subset import Options, Subsetter
from fontTools.ttLib import TTFont
from fontTools.varLib.instancer import instantiateVariableFont

Point = tuple[float, float]
Outline = list[Point]

FOLDER = Path(__file__).parent
TABLE = FOLDER / "../../crates/page/src/drawing/widths.rs"
WEIGHTS = (400, 800)
MEASURED_WEIGHTS = (400, 700)
# Accents, kerning and digits of one width.
FEATURES = ["ccmp", "kern", "locl", "mark", "mkmk", "rvrn", "tnum"]
# Lengths are thousandths of the font size, and capitals are 700 high.
STROKE = 92
ICON_WIDTH = 760
CENTRE = (ICON_WIDTH / 2, 340)


def around(centre: Point, radii: list[float], corners: int) -> Outline:
    """Returns a polygon, clockwise from its top. Its corners take their radii in turn."""
    polar = [(radii[at % len(radii)], math.tau * at / corners) for at in range(corners)]
    return [(centre[0] + r * math.sin(angle), centre[1] + r * math.cos(angle)) for r, angle in polar]


def line(*points: Point) -> list[Outline]:
    """Returns a stroke through the points, with round ends and corners."""
    outlines = [around(point, [STROKE / 2], 12) for point in points]
    for (x0, y0), (x1, y1) in pairwise(points):
        scale = STROKE / 2 / math.hypot(x1 - x0, y1 - y0)
        x, y = (y0 - y1) * scale, (x1 - x0) * scale
        outlines.append([(x0 + x, y0 + y), (x1 + x, y1 + y), (x1 - x, y1 - y), (x0 - x, y0 - y)])
    return outlines


def mirrored(outlines: list[Outline]) -> list[Outline]:
    return [[(ICON_WIDTH - x, y) for x, y in reversed(outline)] for outline in outlines]


def hollow(outer: Outline, inner: Outline) -> list[Outline]:
    return [outer, inner[::-1]]


ARROW = line((100, 340), (650, 340)) + line((440, 560), (660, 340), (440, 120))
CROSS = line((150, 570), (610, 110)) + line((150, 110), (610, 570))
AT_MOST = line((580, 620), (180, 440), (580, 260)) + line((180, 80), (580, 80))
TRIANGLE: list[Outline] = [[(220, 540), (580, 340), (220, 140)]]
STAR = around(CENTRE, [380, 170], 10)
ICONS: dict[str, list[Outline]] = {
    "→": ARROW,
    "←": mirrored(ARROW),
    "✓": line((100, 330), (290, 110), (660, 600)),
    "✕": CROSS,
    "✗": CROSS,
    "≠": line((150, 450), (610, 450)) + line((150, 230), (610, 230)) + line((490, 630), (270, 50)),
    "≤": AT_MOST,
    "≥": mirrored(AT_MOST),
    "▸": TRIANGLE,
    "◂": mirrored(TRIANGLE),
    "▾": [[(180, 480), (580, 480), (380, 140)]],
    "⋯": [around((x, 340), [68], 12) for x in (120, 380, 640)],
    "○": hollow(around(CENTRE, [300], 32), around(CENTRE, [230], 32)),
    "★": [STAR],
    "☆": hollow(STAR, around(CENTRE, [250, 112], 10)),
}


def add_icon(font: TTFont, sign: str, outlines: list[Outline]) -> None:
    pen = TTGlyphPen(None)
    for first, *others in outlines:
        pen.moveTo(first)
        for point in others:
            pen.lineTo(point)
        pen.closePath()
    name = f"uni{ord(sign):04X}"
    font["glyf"][name] = pen.glyph()
    font["hmtx"][name] = (ICON_WIDTH, min(round(x) for outline in outlines for x, _ in outline))
    for table in font["cmap"].tables:
        table.cmap[ord(sign)] = name


def widths_of(font: TTFont, weight: int) -> dict[int, int]:
    """Returns each character's width in hundredths of the font size. All digits have that of the widest."""
    glyphs = font.getGlyphSet(location={"wght": weight})
    widths = {code: math.ceil(glyphs[name].width / 10) for code, name in font.getBestCmap().items()}
    digits = range(ord("0"), ord("9") + 1)
    return widths | dict.fromkeys(digits, max(widths[code] for code in digits))


def table_of(font: TTFont) -> str:
    regular, bold = (widths_of(font, weight) for weight in MEASURED_WEIGHTS)
    codes = sorted(code for code in regular if chr(code).isprintable() and regular[code] > 0)
    entries = [f"({rust_char(code)}, [{regular[code]}, {bold[code]}])," for code in codes]
    rows = "\n".join("    " + " ".join(entries[at : at + 5]) for at in range(0, len(entries), 5))
    return (
        "//! Written by `www/font/make.py`.\n\n"
        "/// The characters of the typeface in their order, with their regular and bold widths in hundredths of the font size.\n"
        f"#[rustfmt::skip]\npub const WIDTHS: &[(char, [u8; 2])] = &[\n{rows}\n];\n"
    )


def rust_char(code: int) -> str:
    escape = "\\" if chr(code) in "'\\" else ""
    return f"'{escape}{chr(code)}'"


def main(source: str) -> None:
    font = TTFont(source, recalcTimestamp=False)
    subsetter = Subsetter(Options(layout_features=FEATURES, name_IDs=["*"], notdef_outline=True))
    subsetter.populate(unicodes=font.getBestCmap())
    subsetter.subset(font)
    font = instantiateVariableFont(font, {"wght": WEIGHTS})
    # This table repeats the changes of widths that the glyphs have, and would lack the icons.
    del font["HVAR"]
    for sign, outlines in ICONS.items():
        add_icon(font, sign, outlines)
    font.save(FOLDER / "figtree.woff2")
    TABLE.write_text(table_of(TTFont(FOLDER / "figtree.woff2")), encoding="utf-8")


if __name__ == "__main__":
    main(sys.argv[1])
