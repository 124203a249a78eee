import { renderHook } from '@testing-library/react';
import { useComponentName } from './useComponentName';

it.each([
  ['component:default/cart', 'cart', 'cart'],
  ['component:default/cart', 'schema', 'cart (schema)'],
  ['component:shop/cart', 'cart', 'shop/cart'],
  ['component:default/cart', 'url:https://example.com/promotions.yaml', 'cart'],
])(
  'names the pipeline of %s that is called %s',
  (entityRef, name, expected) => {
    const { result } = renderHook(useComponentName);
    expect(result.current({ entityRef, name })).toBe(expected);
  },
);
