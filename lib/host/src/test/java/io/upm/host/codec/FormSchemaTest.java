package io.upm.host.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.spi.action.FormField;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormSchemaTest {
  private final RecordCodec codec = new RecordCodec(getClass().getClassLoader());

  enum Right {
    READ,
    @JsonProperty("READ WRITE")
    READ_WRITE
  }

  record Grant(@NotBlank String database, @NotEmpty List<Right> rights) {}

  record Everything(
      @JsonPropertyDescription("A name.")
          @NotNull
          @Size(min = 2, max = 8)
          @Pattern(regexp = "[a-z]+")
          String name,
      @JsonProperty(defaultValue = "4") @Positive @Max(16) int threads,
      Optional<Double> ratio,
      List<Grant> grants,
      Map<String, Long> limits,
      @JsonProperty(defaultValue = "false") @Pattern(regexp = "(true|false)?") String overwrite,
      @Pattern(regexp = "\\s*(none|(?i:AES256))?\\s*") String encryption,
      @Pattern(regexp = "v(1|2)") String joined,
      @Pattern(regexp = "(?i)\\p{L}+") String javaOnly,
      @FormField(choices = {"true", "false"}) @Pattern(regexp = "true|false|yes|no") String lenient,
      @FormField(
              choices = {"a", "b"},
              advanced = true)
          List<String> letters,
      @FormField(hidden = true) Object alias,
      @FormField(text = true) Map<String, Object> variables) {}

  record Tree(List<Tree> children) {}

  record Unsupported(
      Duration timeout,
      Map<String, Object> free,
      Tree tree,
      @FormField(hidden = true) @NotNull String id) {}

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          name;       {type:string,minLength:2,maxLength:8,pattern:^(?:[a-z]+)$,description:A name.}
          threads;    {type:integer,minimum:1,maximum:16,default:4}
          ratio;      {type:number}
          limits;     {type:object,additionalProperties:{type:integer}}
          overwrite;  {type:boolean,default:false}
          encryption; {type:string,enum:[none,AES256]}
          joined;     {type:string,pattern:^(?:v(1|2))$}
          javaOnly;   {type:string}
          lenient;    {type:string,enum:[true,false]}
          letters;    {type:array,items:{type:string,enum:[a,b]},x-advanced:true}
          alias;      {type:string,x-hidden:true}
          variables;  {type:object,additionalProperties:{type:string}}
          """)
  void describesAField(String name, String expected) {
    var field = (ObjectNode) codec.form(Everything.class).json().path("properties").path(name);

    assertThat(field.without("x-order").toString().replace("\"", "")).isEqualTo(expected);
  }

  @Test
  void inlinesRecordsAndNumbersTheFields() {
    FormSchema form = codec.form(Everything.class);
    JsonNode grant = form.json().at("/properties/grants/items");

    assertThat(form.unsupported()).isEmpty();
    assertThat(form.json().path("required")).extracting(JsonNode::asText).containsExactly("name");
    assertThat(form.json().path("properties"))
        .extracting(field -> field.path("x-order").asInt())
        .startsWith(0, 1, 2);
    assertThat(grant.path("required")).hasSize(2);
    assertThat(grant.at("/properties/rights/minItems").asInt()).isOne();
    assertThat(grant.at("/properties/rights/items/enum"))
        .extracting(JsonNode::asText)
        .containsExactly("READ", "READ WRITE");
  }

  @Test
  void theCodecAcceptsTheBooleanOfAStringThatIsShownAsOne() {
    Conversion<Everything> read =
        codec.read(Everything.class, Map.of("name", "ab", "overwrite", true), "spec");

    assertThat(read.value().map(Everything::overwrite)).contains("true");
  }

  @Test
  void showsOtherFieldsAsTextOrMapsAndListsThem() {
    FormSchema form = codec.form(Unsupported.class);

    assertThat(form.json().at("/properties/timeout/type").asText()).isEqualTo("string");
    assertThat(
            form.json()
                .at("/properties/tree/properties/children/items/additionalProperties/type")
                .asText())
        .isEqualTo("string");
    assertThat(form.json().at("/properties/id").has("x-hidden")).isFalse();
    assertThat(form.unsupported())
        .extracting(message -> message.substring(0, message.indexOf(':')))
        .containsExactly(
            "timeout has the type Duration",
            "free.* has the type Object",
            "tree.children[] contains itself",
            "id is required but hidden");
  }
}
