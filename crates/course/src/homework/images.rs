//! The images beside a lesson, which an assignment contains as `data:` addresses.

use std::ops::Range;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use pulldown_cmark::{Event, Parser, Tag, TagEnd};

use super::Task;
use crate::lessons::origin::LONGEST;
use ringscope_engine::base::{Error, Result};
use ringscope_judge::LevelFile;
use ringscope_lab::challenge::File;
use ringscope_page::text;

/// The longest lesson with its images, in bytes. Base64 adds a third to an image.
const LONGEST_WITH_IMAGES: usize = 4_000_000;

/// Returns the media type of an image after `image/`, by the ending of its name. None for another file.
pub fn image_type(name: &str) -> Option<&'static str> {
    let (_, ending) = name.rsplit_once('.')?;
    match &*ending.to_ascii_lowercase() {
        "svg" => Some("svg+xml"),
        "jpg" => Some("jpeg"),
        ending => ["png", "jpeg", "gif", "webp", "avif"].into_iter().find(|it| *it == ending),
    }
}

impl Task {
    /// Returns the relative addresses of the images that the task shows and does not contain.
    pub fn missing_images(&self) -> Vec<String> {
        let mut missing = Vec::new();
        for Image { address, .. } in self.texts_with_other_images().iter().flat_map(|it| shown(it))
        {
            let is_relative = !address.contains(':') && !address.starts_with('/');
            if is_relative && self.image(&address).is_none() && !missing.contains(&address) {
                missing.push(address);
            }
        }
        missing
    }

    /// Returns the text with its first values, and with all others if they change the images' addresses.
    fn texts_with_other_images(&self) -> Vec<String> {
        let Ok(variation) = self.variation() else { return Vec::new() };
        let addresses = |text: &str| Vec::from_iter(shown(text).into_iter().map(|it| it.address));
        let mut texts = variation.all().map(|values| variation.text_with(&values));
        let first = texts.next().unwrap_or_default();
        let vary = addresses(&first) != addresses(&self.text);
        [first].into_iter().chain(texts.take_while(|_| vary)).collect()
    }

    /// Adds an image. `read` is called only if the address is that of an image.
    ///
    /// # Errors
    /// If the file is no image, cannot be read, or the task has no room for it.
    pub fn add_image(
        &mut self,
        address: &str,
        read: impl FnOnce() -> Result<Vec<u8>>,
    ) -> Result<()> {
        let kind = image_type(address)
            .ok_or_else(|| Error::invalid(text!("use PNG, JPEG, GIF, WebP, AVIF or SVG")))?;
        let data = format!("data:image/{kind};base64,{}", BASE64.encode(read()?));
        self.images.push((address.to_owned(), data));
        let most = if File::is_in(&self.text) || LevelFile::is_in(&self.text) {
            LONGEST
        } else {
            LONGEST_WITH_IMAGES
        };
        if self.texts_with_other_images().iter().any(|it| self.with_images(it).len() > most) {
            self.images.pop();
            return Err(Error::refused(text!(
                "a lesson has room for about 3 MB of images, and a challenge for 140 KB"
            )));
        }
        Ok(())
    }

    /// Returns a text of the task with the images in the place of their addresses.
    pub fn with_images(&self, text: &str) -> String {
        let mut filled = text.to_owned();
        for Image { address, place } in shown(text).into_iter().rev() {
            if let Some(data) = self.image(&address) {
                filled.replace_range(place, &format!("]({data})"));
            }
        }
        filled
    }

    fn image(&self, address: &str) -> Option<&str> {
        self.images.iter().find(|(it, _)| it == address).map(|(_, data)| &**data)
    }
}

struct Image {
    address: String,
    /// The markup after its description.
    place: Range<usize>,
}

/// Returns the images in a text.
fn shown(text: &str) -> Vec<Image> {
    // Questions and goals are Markdown inside of blocks.
    let unfenced = text.replace("```", "***").replace("~~~", "***");
    let (mut images, mut open, mut described) = (Vec::new(), None, 0);
    for (event, place) in Parser::new(&unfenced).into_offset_iter() {
        match event {
            Event::Start(Tag::Image { dest_url, .. }) => {
                (open, described) = (Some(dest_url.to_string()), place.start + "![".len());
            }
            Event::End(TagEnd::Image) => {
                images.extend(
                    open.take().map(|address| Image { address, place: described..place.end }),
                );
            }
            _ => described = place.end,
        }
    }
    images
}
