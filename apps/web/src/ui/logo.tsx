import { useState } from 'react';

/** The logo is measured at this size, in pixels. */
const SAMPLE_SIDE = 32;
const HALF_OPAQUE = 128;
const NEARLY_WHITE = 200;

/** Says whether the image is drawn mostly in white on a transparent ground. */
function needsDarkGround(image: HTMLImageElement): boolean {
  const context = document.createElement('canvas').getContext('2d');
  if (context === null) return false;
  context.drawImage(image, 0, 0, SAMPLE_SIDE, SAMPLE_SIDE);
  const { data } = context.getImageData(0, 0, SAMPLE_SIDE, SAMPLE_SIDE);
  const pixels = Array.from({ length: SAMPLE_SIDE ** 2 }, (_, index) => data.subarray(4 * index, 4 * index + 4));
  const drawn = pixels.filter(([, , , alpha = 0]) => alpha >= HALF_OPAQUE);
  const white = drawn.filter((pixel) => Math.min(...pixel.subarray(0, 3)) >= NEARLY_WHITE);
  return drawn.length < pixels.length && white.length > drawn.length / 2;
}

/** Shows a logo on a ground of its own, because a transparent one would vanish in one of the two themes. */
export function Logo({ src, alt, className }: { src: string; alt: string; className: string }) {
  const [ground, setGround] = useState<'light' | 'dark'>('light');
  return (
    <img
      src={src}
      alt={alt}
      data-theme={ground}
      className={`rounded-md bg-surface object-contain p-1 ${className}`}
      onLoad={({ currentTarget }) => {
        setGround(needsDarkGround(currentTarget) ? 'dark' : 'light');
      }}
    />
  );
}
